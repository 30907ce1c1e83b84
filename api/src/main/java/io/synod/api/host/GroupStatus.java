package io.synod.api.host;

import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * How a group is, according to the hosts that have answered.
 *
 * <p>Later releases may add components.
 *
 * @param leader its host. A group that rests may have none until it gets a request
 * @param resting whether all its replicas rest, and so cost no time
 * @param problems a sentence for each copy that does not work
 */
@MayGrow
public record GroupStatus(
    GroupInfo info, Health health, Optional<NodeId> leader, boolean resting,
    List<String> problems) {
  /** Copies the list. */
  public GroupStatus {
    problems = List.copyOf(problems);
  }

  /** Later releases may add kinds. */
  @MayGrow
  public enum Health {
    /** All copies run. */
    HEALTHY,
    /** Some copies do not run, but probably enough. */
    DEGRADED,
    /** Too few copies run to take commands. */
    UNAVAILABLE
  }
}
