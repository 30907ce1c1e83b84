package io.synod.node.leader;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * The order in which members are wanted as leaders.
 *
 * @param order the best one first; all others rank after these, and equally
 */
public record LeaderPreference(List<NodeId> order) {
  /** The order. */
  public static final Setting<String> PREFER = new Setting<>(
      "synod.election.prefer", String.class, "",
      "the members that should lead, the best one first; the same on all nodes",
      "ids with commas between them, each once", LeaderPreference::isValid);

  /** How long a better member must be fit before it leads. */
  public static final Setting<Duration> AFTER = Setting.duration(
      "synod.election.prefer-after", Duration.ofSeconds(5), Duration.ofMillis(500),
      Duration.ofDays(1), "how long a preferred member must be healthy and caught up before it"
          + " takes over; doubles each time that it loses the leadership early");

  /** Copies the list. */
  public LeaderPreference {
    order = List.copyOf(order);
  }

  /** Its settings, which belong to no plugin. */
  public static List<Setting<?>> all() {
    return List.of(PREFER, AFTER);
  }

  /** The order in these settings; empty if they have none. */
  public static LeaderPreference of(Settings settings) {
    return new LeaderPreference(parse(settings.get(PREFER)));
  }

  /** The position of that node, from 0; the length of the list if it is not in it. */
  public int rank(NodeId id) {
    int position = order.indexOf(id);
    return position < 0 ? order.size() : position;
  }

  /** Whether {@code one} is wanted more than {@code other}. */
  public boolean prefers(NodeId one, NodeId other) {
    return rank(one) < rank(other);
  }

  private static List<NodeId> parse(String text) {
    return text.isBlank() ? List.of()
        : Arrays.stream(text.split(",", -1)).map(String::strip).map(NodeId::of).toList();
  }

  private static boolean isValid(String text) {
    try {
      List<NodeId> ids = parse(text);
      return ids.stream().distinct().count() == ids.size();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
