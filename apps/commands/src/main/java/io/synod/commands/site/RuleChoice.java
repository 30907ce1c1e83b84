package io.synod.commands.site;

import io.synod.api.membership.ChangePlan.SiteLoss;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.SitePath;
import io.synod.quorum.Distances;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.QuorumTraits;
import io.synod.reconfig.rules.Tolerance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * One choice of quorums for members with sites.
 *
 * @param tolerates so many members may fail, whichever they are
 */
record RuleChoice(
    String quorum, int tolerates, SortedMap<String, SiteLoss> losses, Latencies latencies) {
  /** From the rules that cross sites to those that stay in one. X stands for each region. */
  private static final List<String> FOR_ONE_NAME = List.of("majority+2/1", "majority/majority",
      "2/1", "majority/1", "2/majority", "X/majority", "1/majority");
  private static final List<String> FOR_TWO_NAMES = List.of("majority+2/1/1",
      "majority/majority/majority", "2/majority/1", "majority/majority/1", "2/1/1",
      "X/majority/majority", "X/majority/1", "1/2/1");

  /**
   * The present quorums, and then those that these members could change to. Leaves out a rule that
   * tolerates no failure, or that gives the same quorums as an earlier one.
   */
  static List<RuleChoice> all(ConfigurationRules rules, Configuration now, Distances distances) {
    List<RuleChoice> choices = new ArrayList<>();
    Set<Long> seen = new HashSet<>();
    for (String quorum : Stream.concat(Stream.of(now.quorum(), "majority"), usual(now)).toList()) {
      Configuration wanted = now.quorum(quorum);
      if (rules.judge(now, wanted).refusals().isEmpty()) {
        QuorumSystem system = rules.quorums().apply(wanted);
        Tolerance tolerance = rules.tolerance(wanted);
        int tolerates =
            seen.add(QuorumTraits.fingerprint(system)) ? tolerance.smallestLoss().size() - 1 : -1;
        if (tolerates > 0 || quorum.equals(now.quorum()) && choices.isEmpty()) {
          choices.add(new RuleChoice(quorum, tolerates, tolerance.sites().losses(),
              new Latencies(wanted, system, distances)));
        }
      }
    }
    return choices;
  }

  private static Stream<String> usual(Configuration members) {
    List<List<String>> sites = members.members().stream().filter(member -> member.role().votes())
        .map(Member::site).flatMap(site -> site.map(SitePath::parts).stream()).toList();
    List<String> regions = sites.stream().map(site -> site.get(0)).distinct().sorted()
        .filter(name -> !name.matches("[0-9]+|majority|all")).toList();
    return (sites.get(0).size() == 1 ? FOR_ONE_NAME : FOR_TWO_NAMES).stream()
        .flatMap(rule -> rule.startsWith("X")
            ? regions.stream().map(region -> region + rule.substring(1)) : Stream.of(rule))
        .map(rule -> "sites:write=" + rule);
  }

  List<String> sitesWith(List<SiteLoss> kinds) {
    return losses.keySet().stream().filter(site -> kinds.contains(losses.get(site))).toList();
  }
}
