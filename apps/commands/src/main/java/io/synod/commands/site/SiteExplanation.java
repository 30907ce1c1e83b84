package io.synod.commands.site;

import io.synod.api.membership.ChangePlan.SiteLoss;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.quorum.Distances;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.SmallestSet;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code explain} says about members with sites: the rules that make sense, side by side. */
public final class SiteExplanation {
  private static final double NANOS_PER_TENTH = 1e5;

  private final Configuration members;
  private final Distances distances;
  private final List<RuleChoice> choices;
  /** Empty if this machine lacks the plugin of the present quorums. */
  private final Optional<RuleChoice> present;

  public SiteExplanation(ConfigurationRules rules, Configuration members, Distances distances) {
    this.members = members;
    this.distances = distances;
    this.choices = RuleChoice.all(rules, members, distances);
    this.present =
        choices.stream().filter(row -> row.quorum().equals(members.quorum())).findFirst();
  }

  /** The sites of the members of that configuration. */
  public static List<String> sitesOf(Configuration members) {
    return members.members().stream().flatMap(member -> member.site().stream()).distinct().sorted()
        .toList();
  }

  public void print(PrintWriter out) {
    present.ifPresent(row -> picture(row.latencies(), out));
    Table survived = new Table("quorums", "failures", "survives the loss of", "stops without",
        "can lose commands with");
    choices.forEach(row -> survived.row(label(row), row.tolerates(), sites(row, SiteLoss.CONTINUES),
        sites(row, SiteLoss.STOPS, SiteLoss.LOSES_COMMANDS), sites(row, SiteLoss.LOSES_COMMANDS)));
    survived.print(out);
    out.println();
    if (distances.isEmpty()) {
      out.println("Add --round-trips to see what a command costs in each site.");
    } else {
      printCosts(out);
    }
    out.println("* is configured. 'synod members quorum' changes that in a running cluster.");
    out.flush();
  }

  private void picture(Latencies latencies, PrintWriter out) {
    NodeId leader = latencies.bestLeader();
    List<NodeId> quorum = smallestWriteQuorum(latencies);
    out.println("● a smallest write quorum of " + members.quorum()
        + (distances.isEmpty() ? "" : ", nearest to the best leader, " + leader));
    int width = sitesOf(members).stream().mapToInt(String::length).max().orElseThrow();
    for (String site : sitesOf(members)) {
      String name = "  " + site + " ".repeat(width - site.length()) + " │";
      out.println(name + members.members().stream()
          .filter(member -> member.site().equals(Optional.of(site)))
          .map(member -> mark(member, quorum)).collect(Collectors.joining()).stripTrailing());
    }
    out.println();
  }

  private static String mark(Member member, List<NodeId> quorum) {
    return (quorum.contains(member.id()) ? " ● " : member.role().votes() ? " ○ " : " · ")
        + member.id() + " ";
  }

  private List<NodeId> smallestWriteQuorum(Latencies latencies) {
    NodeId leader = latencies.bestLeader();
    return SmallestSet.forming(members, distances.isEmpty() ? latencies.acceptorsFrom(leader)
        : latencies.acceptorsInReach(leader), latencies.quorums()::isWriteQuorum);
  }

  private String label(RuleChoice row) {
    return row.quorum() + (present.equals(Optional.of(row)) ? " *" : "");
  }

  private static String sites(RuleChoice row, SiteLoss... losses) {
    List<String> sites = row.sitesWith(List.of(losses));
    List<String> others =
        row.losses().keySet().stream().filter(site -> !sites.contains(site)).toList();
    if (sites.size() > 1 && others.isEmpty()) {
      return "any site";
    } else if (sites.size() > 1
        && row.losses().keySet().stream().allMatch(at -> sites.contains(at) == at.contains("/"))) {
      return "any zone, no region";
    }
    return sites.size() > others.size() + 2 ? "any site but " + String.join(", ", others)
        : sites.isEmpty() ? null : String.join(", ", sites);
  }

  private void printCosts(PrintWriter out) {
    out.println("milliseconds that a command waits for the network, in each site:");
    List<String> sites = choices.stream().findFirst().map(row -> row.latencies().sites())
        .orElse(List.of());
    Table costs = new Table(Stream.concat(Stream.of("quorums", "leader in"), sites.stream())
        .toArray(String[]::new));
    for (RuleChoice row : choices) {
      Latencies latencies = row.latencies();
      for (NodeId leader : leaders(row)) {
        List<Object> cells = new ArrayList<>(List.of(
            leader.equals(latencies.bestLeader()) ? label(row) : "",
            latencies.siteOf(leader).orElse(leader.name())));
        sites.forEach(site -> cells.add(millis(latencies.from(site, leader))));
        costs.row(cells.toArray());
      }
    }
    costs.print(out);
    out.println("The best place for the leader comes first; write it into synod.election.prefer.");
    List<String> missing = distances.missing(sitesOf(members));
    if (!missing.isEmpty()) {
      out.println("Unknown, and taken for too far: " + String.join(", ", missing)
          + ". --round-trips can add them.");
    }
    out.println();
  }

  /** The best leader, and for the present quorums also one in each other site. */
  private List<NodeId> leaders(RuleChoice row) {
    Latencies latencies = row.latencies();
    Map<Optional<String>, NodeId> bySite = new LinkedHashMap<>();
    Stream.concat(Stream.of(latencies.bestLeader()), members.ids().stream()
            .filter(id -> members.mayLead(id) && present.equals(Optional.of(row))))
        .forEach(id -> bySite.putIfAbsent(latencies.siteOf(id), id));
    return List.copyOf(bySite.values());
  }

  private static Double millis(Optional<Duration> time) {
    return time.map(known -> Math.round(known.toNanos() / NANOS_PER_TENTH) / 10.0).orElse(null);
  }

  /** Adds the fields of this explanation to {@code line}. */
  public JsonLine addTo(JsonLine line) {
    return line.put("rules", choices.stream().map(this::json).toList())
        .put("smallestWriteQuorum", present.stream()
            .flatMap(row -> smallestWriteQuorum(row.latencies()).stream()).map(NodeId::name)
            .toList());
  }

  private Map<String, Object> json(RuleChoice row) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("quorum", row.quorum());
    fields.put("inUse", present.equals(Optional.of(row)));
    fields.put("tolerates", row.tolerates());
    Map<String, String> losses = new LinkedHashMap<>();
    row.losses().forEach((site, loss) ->
        losses.put(site, loss.name().toLowerCase(Locale.ROOT).replace('_', '-')));
    fields.put("losses", losses);
    fields.put("leaders", distances.isEmpty() ? List.of()
        : leaders(row).stream().map(leader -> json(row.latencies(), leader)).toList());
    return fields;
  }

  private static Map<String, Object> json(Latencies latencies, NodeId leader) {
    Map<String, Object> times = new LinkedHashMap<>();
    latencies.sites().forEach(site -> times.put(site, millis(latencies.from(site, leader))));
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("site", latencies.siteOf(leader).orElse(null));
    fields.put("millis", times);
    return fields;
  }
}
