package io.synod.node.leader;

import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.SitePath;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * The order in which members are wanted as leaders.
 *
 * @param ranks the best one first, each with one member or with those of a site; all others rank
 *     after these, and equally
 */
public record LeaderPreference(List<List<NodeId>> ranks) {
  /** The preferred leaders, the best one first. */
  public static final Setting<String> PREFER = new Setting<>(
      "synod.election.prefer", String.class, "",
      "the members or sites that should lead, the best one first; the same on all nodes",
      "ids or sites with commas between them, each once", LeaderPreference::isValid);

  /** How long a better member must be fit before it leads. */
  public static final Setting<Duration> AFTER = Setting.duration(
      "synod.election.prefer-after", Duration.ofSeconds(5), Duration.ofMillis(500),
      Duration.ofDays(1), "how long a preferred member must be healthy and caught up before it"
          + " takes over; doubles each time that it loses the leadership early");

  /** Copies the lists. */
  public LeaderPreference {
    ranks = ranks.stream().map(List::copyOf).toList();
  }

  /** The settings of the preference, which belong to no plugin. */
  public static List<Setting<?>> all() {
    return List.of(PREFER, AFTER);
  }

  /** The members and sites in these settings, the best one first. */
  public static List<String> names(Settings settings) {
    return parse(settings.get(PREFER));
  }

  /** The preferred names that stand for none of the {@code members} that may lead. */
  public static List<String> skipped(Settings settings, Configuration members) {
    return names(settings).stream()
        .filter(name -> named(name, members).stream().noneMatch(members::mayLead)).toList();
  }

  /** The order that these settings give to those members; empty if they name none. */
  public static LeaderPreference of(Settings settings, Configuration members) {
    return new LeaderPreference(
        names(settings).stream().map(name -> named(name, members)).toList());
  }

  /** A preference with one rank for each node of {@code order}. */
  static LeaderPreference of(List<NodeId> order) {
    return new LeaderPreference(order.stream().map(List::of).toList());
  }

  /** The name of a member hides that of a site. */
  private static List<NodeId> named(String name, Configuration members) {
    return members.ids().stream().filter(id -> id.name().equals(name)).findFirst().map(List::of)
        .orElseGet(() -> members.members().stream()
            .filter(member -> member.site().filter(site -> SitePath.isIn(site, name)).isPresent())
            .map(Member::id).toList());
  }

  /** The members with a rank, the best one first. */
  public List<NodeId> order() {
    return ranks.stream().flatMap(List::stream).distinct().toList();
  }

  /** The rank of that node, from 0; the number of ranks if it has none. */
  public int rank(NodeId id) {
    int rank = 0;
    while (rank < ranks.size() && !ranks.get(rank).contains(id)) {
      rank++;
    }
    return rank;
  }

  /** Whether {@code one} is wanted more than {@code other}. */
  public boolean prefers(NodeId one, NodeId other) {
    return rank(one) < rank(other);
  }

  private static List<String> parse(String text) {
    return text.isBlank() ? List.of()
        : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
  }

  private static boolean isValid(String text) {
    List<String> names = parse(text);
    try {
      names.stream().filter(name -> !SitePath.isValid(name)).forEach(NodeId::of);
      return names.stream().distinct().count() == names.size();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
