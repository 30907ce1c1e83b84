package io.synod.api.host;

import io.synod.api.Internal;
import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * How a group is, according to the hosts that have answered.
 *
 * <p>Later releases may add components.
 *
 * @param leader its host. A group that rests may have none until it gets a request
 * @param resting whether all its replicas rest, and so cost no time
 * @param problems a sentence for each copy that does not work, and for a change that is held up
 * @param keys the resolved variant, as the master stores it. Empty for the master itself, and while
 *     some hosts run a release that cannot store it
 * @param tolerates how many more members may fail, or -1 if too many have; passive acceptors count
 *     as working. Empty if that is not known, as while the members change
 * @param needs the hosts that should not be stopped now, because the group might then stop serving.
 *     All that have a copy if it is unavailable, or if its voters are not known
 * @param unchecked internal: the hosts that have unloaded their copy, and have yet to check that it
 *     still starts, as after a restart. Such a copy counts as serving, but not as one to rely on:
 *     the group is not healthy, and {@code tolerates} and {@code needs} leave the copy out
 * @param needsIfChecked internal: what {@code needs} would be if all unchecked copies passed their
 *     checks
 */
@MayGrow
public record GroupStatus(
    GroupInfo info, Health health, Optional<NodeId> leader, boolean resting,
    List<String> problems, Map<String, String> keys, OptionalInt tolerates, List<NodeId> needs,
    @Internal List<NodeId> unchecked, @Internal List<NodeId> needsIfChecked) {
  /**
   * Copies the collections.
   *
   * @hidden
   */
  @Internal
  public GroupStatus {
    problems = List.copyOf(problems);
    needs = List.copyOf(needs);
    unchecked = List.copyOf(unchecked);
    needsIfChecked = List.copyOf(needsIfChecked);
    keys = Collections.unmodifiableMap(new TreeMap<>(keys));
  }

  /** One without unchecked copies. */
  public GroupStatus(GroupInfo info, Health health, Optional<NodeId> leader, boolean resting,
      List<String> problems, Map<String, String> keys, OptionalInt tolerates, List<NodeId> needs) {
    this(info, health, leader, resting, problems, keys, tolerates, needs, List.of(), needs);
  }

  /** One that needs all its hosts. */
  public GroupStatus(GroupInfo info, Health health, Optional<NodeId> leader, boolean resting,
      List<String> problems, Map<String, String> keys, OptionalInt tolerates) {
    this(info, health, leader, resting, problems, keys, tolerates, info.hosts());
  }

  /** Without keys, and with an unknown tolerance. */
  public GroupStatus(GroupInfo info, Health health, Optional<NodeId> leader, boolean resting,
      List<String> problems) {
    this(info, health, leader, resting, problems, new TreeMap<>(), OptionalInt.empty());
  }

  /** Later releases may add kinds. */
  @MayGrow
  public enum Health {
    /** All copies are {@linkplain io.synod.api.node.Health ready}. */
    HEALTHY,
    /** Some copies are not ready or not checked, but probably enough are ready. */
    DEGRADED,
    /** Too few copies are ready to take commands. */
    UNAVAILABLE
  }
}
