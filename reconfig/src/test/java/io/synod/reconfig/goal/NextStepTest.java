package io.synod.reconfig.goal;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Settings;
import io.synod.quorum.GridPlugin;
import io.synod.quorum.MajorityPlugin;
import io.synod.quorum.WeightedPlugin;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.NodeTraits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first letter of a name is its site. All candidates are members, and the first one leads. */
class NextStepTest {
  private static final Map<String, Plugins.Quorum> PLUGINS = Map.of("majority",
      new MajorityPlugin(), "grid", new GridPlugin(), "weighted", new WeightedPlugin());

  /** A majority in each of two sites, if there are up to three. */
  private record Sites(List<NodeId> acceptors) implements QuorumSystem {
    @Override
    public boolean isReadQuorum(Set<NodeId> some) {
      return acceptors.stream().collect(Collectors.groupingBy(id -> id.name().charAt(0))).values()
          .stream().filter(site -> 2 * site.stream().filter(some::contains).count() > site.size())
          .count() >= 2;
    }

    @Override
    public boolean isWriteQuorum(Set<NodeId> some) {
      return isReadQuorum(some);
    }
  }

  private static List<Seat> seats(String names) {
    return Stream.of(names.split(" "))
        .map(name -> Seat.parse(name + "@" + name.replaceFirst(".*/", "") + ":1")).toList();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      grows at once      | majority    | a b c    | a b c d e      | 5 |           | [a, b, c, d, e]
      drops the silent   | majority    | a b c d  | a b c d        | 3 | b AWAY    | [a, c, d]
      gives time         | majority    | a b c    | a b c d        | 3 | b AWAY    | nothing
      exchanges          | majority    | a b c    | a b c e d      | 3 | b FAILED  | [a, c, e]
      keeps the number   | majority    | a b c    | a b c          | 3 | b FAILED  | no spare
      votes a new store  | majority    | a b c    | a b c d        | 3 | b EMPTIED | [a, b, c]
      awaits catching up | majority    | a b c    | a b d          | 3 | d UNPROVEN| no spare
      moves leader last  | majority    | a b c    | c d e          | 3 |           | [a, c, d]
      keeps the site     | sites       | a1 b1 c1 | a1 b1 c1 a2 c2 | 3 | c1 FAILED | [a1, b1, c2]
      awaits the site    | sites       | a1 b1 c1 | a1 b1 c1 a2    | 3 | c1 FAILED | same site
      moves in the site  | sites       | a1 b1 c1 | a1 b1 a2 c2    | 3 | c2 AWAY   | same site
      grows into a site  | sites       | a1 b1    | a1 b1 a2 c1    | 3 |           | [a1, b1, c1]
      keeps all sites    | sites       | a a2 b c | a a2 b c       | 3 |           | [a, b, c]
      awaits a short gap | sites       | a a2 b c | a a2 b c       | 3 | c AWAY    | too few
      spreads over sites | sites       | a1 a2 b1 | a1 a2 b1 c1    | 3 |           | [a2, b1, c1]
      avoids two voters  | majority    | a        | a b c          | 3 | c AWAY    | nothing
      survives a typo    | majority    | a b c    | x              | 1 | x AWAY    | no spare
      keeps the rows     | grid:rows=2 | a b d e  | a b d e f c    | 4 | b FAILED  | [a, c, d, e]
      needs a weight     | weighted:a=1,b=1,c=1     | a b c | a b d   | 3 |        | no weight
      keeps tolerance    | weighted:a=1,b=1,c=1,d=9 | a b c | a b c d | 4 |        | fewer failures
      takes by the site  | majority | x/a y/b z/c | x/a y/b z/c x/d z/e | 3 | c FAILED | [a, b, e]
      takes a new site   | majority | x/a y/b z/c | x/a y/b z/c x/d w/e | 3 | c FAILED | [a, b, e]
      awaits by the site | majority | x/a y/b z/c | x/a y/b z/c x/d     | 3 | c FAILED | same site
      grows by the site  | majority | x/a         | x/a x/b y/c z/d     | 3 |          | [a, c, d]
      spreads by site    | majority | x/a x/b y/c | x/a x/b y/c z/d     | 3 |          | [b, c, d]
      leaves one site    | majority | x/a x/b x/c | x/a x/b x/c y/d z/e | 3 |          | [b, c, d]
      """)
  void theStepFollowsFromTheFacts(String name, String quorum, String voters, String candidates,
      int acceptors, String condition, String expected) {
    Map<NodeId, Member> members = new TreeMap<>();
    SortedMap<NodeId, Condition> conditions = new TreeMap<>();
    for (Seat seat : seats(voters + " " + candidates)) {
      members.put(seat.id(), new Member(seat.id(), Incarnation.FIRST_STORE, seat.acceptor(),
          seats(voters).contains(seat) ? Role.ACCEPTOR : Role.LEARNER));
      conditions.put(seat.id(), Condition.READY);
    }
    Optional.ofNullable(condition).map(text -> text.split(" "))
        .ifPresent(parts -> conditions.put(NodeId.of(parts[0]), Condition.valueOf(parts[1])));
    ConfigurationRules rules = new ConfigurationRules(era -> quorum.equals("sites")
            ? new Sites(era.acceptors()) : new Quorums(PLUGINS::get).unchecked(era),
        NodeTraits.of(Map.of(), Settings.DEFAULTS));
    Roster roster = new Roster(new MemberGoal(seats(candidates), acceptors, Duration.ofSeconds(1)),
        new Configuration(List.copyOf(members.values()), quorum));

    NextStep.Plan plan =
        NextStep.plan(rules, new NextStep.Facts(roster, conditions.firstKey(), conditions));

    assertThat(plan.step().map(step -> step.wanted().acceptors().toString()).or(plan::obstacle)
        .orElse("nothing")).contains(expected);
  }

  @ParameterizedTest
  @CsvSource({"x/a, a, ''", "x/a, y/a, members replace a y/a@a:1", "a, x/a, members set x/a@a:1"})
  void aGoalWithAnotherSiteNamesAChangeThatCanPass(String member, String candidate, String advice) {
    Seat seat = seats(member).get(0);
    Member only = new Member(seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role());
    Roster roster = new Roster(new MemberGoal(seats(candidate), 1, Duration.ofSeconds(1)),
        new Configuration(List.of(only), "majority"));

    assertThat(roster.gaps(any -> Optional.empty())).hasSize(advice.isEmpty() ? 0 : 1)
        .allMatch(gap -> gap.contains(advice));
  }
}
