package io.synod.reconfig.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.ChangePlan.SiteLoss;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Settings;
import io.synod.quorum.CheapPlugin;
import io.synod.quorum.MajorityPlugin;
import io.synod.quorum.SitesPlugin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules over sites, compared with their definition over all sets. Bit i is the member n(i+1). */
class SiteToleranceTest {
  private static final Map<String, Plugins.Quorum> PLUGINS = Map.of(
      "majority", new MajorityPlugin(), "sites", new SitesPlugin(), "cheap", new CheapPlugin());
  private static final ConfigurationRules RULES = new ConfigurationRules(
      new Quorums(PLUGINS::get)::unchecked, NodeTraits.of(Map.of(), Settings.DEFAULTS));

  /** {@code writes} says for each set whether it is a write quorum. */
  private record Drawn(List<String> sites, Configuration configuration, boolean[] writes) {
    int all() {
      return writes.length - 1;
    }

    boolean serves(int set) {
      return writes[set] && !writes[all() & ~set];
    }

    int smallest(IntPredicate property) {
      return IntStream.rangeClosed(0, all()).filter(property).map(Integer::bitCount).min()
          .orElseThrow();
    }

    int in(String site) {
      return IntStream.range(0, sites.size())
          .filter(i -> (sites.get(i) + "/").startsWith(site + "/")).map(i -> 1 << i).sum();
    }
  }

  private static Drawn draw(Random random, int size) {
    int regions = 1 + random.nextInt(size > 10 ? 7 : 4);
    boolean hasZones = random.nextBoolean();
    List<String> sites = IntStream.range(0, size).mapToObj(i -> "r" + random.nextInt(regions)
        + (hasZones ? "/z" + random.nextInt(3) : "")).toList();
    List<String> terms =
        Stream.generate(() -> term(random, hasZones)).limit(1 + random.nextInt(2)).toList();
    List<IntPredicate> each = terms.stream().map(term -> definition(
        List.of(term.split("/")), sites, IntStream.range(0, size).boxed().toList(), 0)).toList();
    boolean[] writes = new boolean[1 << size];
    IntStream.range(0, writes.length).forEach(
        set -> writes[set] = each.stream().allMatch(term -> term.test(set)));
    return new Drawn(sites, of(sites, "sites:write=" + String.join("+", terms)), writes);
  }

  private static String term(Random random, boolean hasZones) {
    List<String> counts = List.of("1", "1", "2", "3", "majority", "majority", "all");
    List<String> term = new ArrayList<>();
    for (String name : random.nextInt(6) == 0 ? List.<String>of()
        : hasZones ? List.of("r0", "z1") : List.of("r0")) {
      term.add(random.nextInt(6) == 0 ? name : counts.get(random.nextInt(counts.size())));
    }
    term.add(counts.get(random.nextInt(counts.size())));
    return String.join("/", term);
  }

  private static IntPredicate definition(
      List<String> term, List<String> sites, List<Integer> here, int level) {
    Map<String, IntPredicate> parts = new TreeMap<>();
    if (level == term.size() - 1) {
      here.forEach(i -> parts.put("" + i, set -> (set >> i & 1) == 1));
    } else {
      here.stream().collect(Collectors.groupingBy(i -> sites.get(i).split("/", -1)[level]))
          .forEach((name, there) -> parts.put(name, definition(term, sites, there, level + 1)));
    }
    String count = term.get(level);
    if (count.matches("[rz][0-9]")) {
      return parts.getOrDefault(count, set -> false);
    }
    int needed = count.equals("all") ? parts.size()
        : count.equals("majority") ? parts.size() / 2 + 1 : Integer.parseInt(count);
    List<IntPredicate> all = List.copyOf(parts.values());
    return set -> {
      int fulfilled = 0;
      for (IntPredicate part : all) {
        fulfilled += part.test(set) ? 1 : 0;
      }
      return fulfilled >= needed;
    };
  }

  private static Configuration of(List<String> sites, String quorum) {
    return parse(IntStream.range(0, sites.size())
        .mapToObj(i -> sites.get(i) + "/n" + (i + 1) + "@h:" + (i + 1))
        .collect(Collectors.joining(" ")), quorum);
  }

  private static Configuration parse(String seats, String quorum) {
    return new Configuration(Stream.of(seats.split(" ")).map(Seat::parse).map(seat -> new Member(
        seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role())).toList(), quorum);
  }

  private static Set<NodeId> ids(int set) {
    return IntStream.range(0, Integer.SIZE).filter(i -> (set >> i & 1) == 1)
        .mapToObj(i -> NodeId.of("n" + (i + 1))).collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<Drawn> fulfilled(long seed, int count, int least, int most) {
    Random random = new Random(seed);
    return Stream.generate(() -> draw(random, least + random.nextInt(most - least + 1)))
        .filter(drawn -> drawn.writes()[drawn.all()]).limit(count).toList();
  }

  @Test
  void exactlyTheRulesThatCannotBeFulfilledAreRefused() {
    Random random = new Random(1);
    for (int i = 0; i < 300; i++) {
      Drawn drawn = draw(random, 1 + random.nextInt(7));
      assertThat(RULES.judge(drawn.configuration()).refusals().isEmpty())
          .as("%s", drawn.configuration()).isEqualTo(drawn.writes()[drawn.all()]);
    }
  }

  @Test
  void readQuorumsAreTheSetsThatMeetEveryWriteQuorum() {
    for (Drawn drawn : fulfilled(2, 200, 1, 8)) {
      QuorumSystem system = RULES.quorums().apply(drawn.configuration());
      IntPredicate reads = set -> IntStream.rangeClosed(0, drawn.all())
          .noneMatch(other -> drawn.writes()[other] && (set & other) == 0);
      assertThat(IntStream.rangeClosed(0, drawn.all())
          .filter(set -> system.isWriteQuorum(ids(set)) != drawn.writes()[set]
              || system.isReadQuorum(ids(set)) != reads.test(set))).as("%s", system).isEmpty();
    }
  }

  @Test
  void theWatermarkIsTheBestOfAllWriteQuorums() {
    Random random = new Random(3);
    for (Drawn drawn : fulfilled(3, 200, 1, 8)) {
      long[] marks = random.longs(drawn.sites().size(), -2, 6).toArray();
      long best = IntStream.rangeClosed(1, drawn.all()).filter(set -> drawn.writes()[set])
          .mapToLong(set -> IntStream.range(0, marks.length).filter(i -> (set >> i & 1) == 1)
              .mapToLong(i -> marks[i]).min().orElseThrow()).max().orElseThrow();
      assertThat(RULES.quorums().apply(drawn.configuration()).quorumWatermark(marks))
          .as("%s of %s", LongStream.of(marks).boxed().toList(), drawn.configuration())
          .isEqualTo(best);
    }
  }

  @Test
  void theLossOfEachSiteMeansWhatTheSetsSay() {
    Random random = new Random(4);
    for (Drawn drawn : fulfilled(4, 300, 1, 8)) {
      int half = random.nextInt(drawn.all() + 1);
      int down = half & random.nextInt(drawn.all() + 1) & ~1;
      Map<String, SiteLoss> expected = new TreeMap<>();
      drawn.sites().stream().flatMap(site -> Stream.of(site, site.split("/", -1)[0]))
          .forEach(site -> {
            int left = drawn.all() & ~down & ~drawn.in(site);
            expected.put(site, drawn.serves(left) ? SiteLoss.CONTINUES
                : drawn.writes()[left] && (left & 1) == 1 ? SiteLoss.NEEDS_LEADER
                : drawn.writes()[drawn.in(site)] ? SiteLoss.LOSES_COMMANDS : SiteLoss.STOPS);
          });
      assertThat(RULES.tolerance(drawn.configuration()).sites()
          .losses(ids(down), Optional.of(NodeId.of("n1"))))
          .as("without %s of %s", ids(down), drawn.configuration()).isEqualTo(expected);
    }
  }

  /** Above 16 members, the search no longer tries all sets. */
  @ParameterizedTest
  @CsvSource({"150, 1, 9", "12, 18, 18"})
  void theSmallestLossAndWriteQuorumAreExact(int count, int least, int most) {
    Random random = new Random(5);
    for (Drawn drawn : fulfilled(5, count, least, most)) {
      Configuration members = drawn.configuration();
      int down = random.nextBoolean() ? 0 : 1 << random.nextInt(drawn.sites().size());
      assertThat(RULES.tolerance(members).smallestLoss(ids(down))).as("%s", members)
          .hasSize(drawn.smallest(lost -> !drawn.serves(drawn.all() & ~lost & ~down)));
      assertThat(SmallestSet.forming(
          members, members.acceptors(), RULES.quorums().apply(members)::isWriteQuorum))
          .as("%s", members).hasSize(drawn.smallest(set -> drawn.writes()[set]));
    }
  }

  @ParameterizedTest
  @CsvSource({"majority, 14", "sites:write=majority/majority, 10", "sites:write=2/1, 2",
      "sites:write=s4/majority, 2", "sites:write=majority+7/1, 9", "sites:write=4/2+s0/1, 3"})
  void twentySevenAcceptorsInNineSitesHaveAnExactTolerance(String quorum, int smallestLoss) {
    assertThat(RULES.tolerance(of(IntStream.range(0, 27).mapToObj(i -> "s" + i % 9).toList(),
        quorum)).smallestLoss()).hasSize(smallestLoss);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a/n1@h:1 b/n2@h:2 | sites:write=2/     | a count is missing                | sites:write=2/1
      a/n1@h:1 b/n2@h:2 | sites:write=0/1    | '0' is no number from 1           | sites:write=2/1
      a/n1@h:1 b/n2@h:2 | sites:write=2/most | must be a number, majority or all | sites:write=2/1
      a/n1@h:1 b/n2@h:2 | sites:read=2/1     | only a rule for writes            | sites:write=2/1
      a/n1@h:1 b/n2@h:2 | sites              | needs a rule                      | sites:write=2/1
      a/n1@h:1 b/n2@h:2 | sites:write=3/1    | There are 1 in a, 1 in b          | majority/majority
      a/n1@h:1 b/n2@h:2 | sites:write=eu/1   | in a site named 'eu'              | majority/majority
      a/n1@h:1 b/n2@h:2 | sites:write=1/1/1  | such as a needs 2                 | majority/majority
      n1@h:1 n2@h:2     | sites:write=2/1    | n1 has no site                    | eu/n1@h:1
      """)
  void anErrorNamesItsCauseAndAnExample(String seats, String quorum, String cause, String example) {
    assertThat(RULES.judge(parse(seats, quorum)).refusal().orElseThrow()).contains(cause, example);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a/n1@h:1 b/n2@h:2 c/w@s3://b/k=auxiliary  | {a=CONTINUES, b=CONTINUES, c=CONTINUES}
      a/n1@h:1 b/n2@h:2 a/n3@h:3=auxiliary      | {a=STOPS, b=CONTINUES}
      a/n1@h:1 a/n2@h:2 c/n3@h:3=auxiliary      | {a=LOSES_COMMANDS, c=CONTINUES}
      """)
  void anAuxiliaryHasNoCopy(String seats, String losses) {
    assertThat(RULES.tolerance(parse(seats, "cheap")).sites().losses()).hasToString(losses);
  }

  @Test
  void passiveAcceptorsDoNotOutlastAllReplicas() {
    assertThat(RULES.tolerance(parse("a/n1@h:1=proposer a/n2@h:2=proposer a/d1@disk:///1"
        + " b/d2@disk:///2 c/d3@disk:///3", "majority")).sites().losses())
        .hasToString("{a=LOSES_COMMANDS, b=CONTINUES, c=CONTINUES}");
  }

  @Test
  void aChangeThatMakesALossWorseSaysSo() {
    Configuration before = of(List.of("a", "b", "c"), "majority");
    assertThat(RULES.siteWarnings(before, of(List.of("a", "b", "d"), "majority"))).isEmpty();
    assertThat(RULES.siteWarnings(before, of(List.of("a", "b", "a"), "majority"))).singleElement()
        .asString().contains("site a is lost after this change", "commands can be lost");
    assertThat(RULES.siteWarnings(before, parse("n1@h:1 n2@h:2 n3@h:3", "majority")))
        .singleElement().asString().contains("no sites");
  }

  @Test
  void aStopWaitsOnlyIfThatKeepsASite() {
    SiteTolerance nine = RULES.tolerance(
        of(List.of("a", "a", "a", "b", "b", "b", "c", "c", "c"), "majority")).sites();
    assertThat(nine.keptByWaiting(NodeId.of("n4"), Collections.emptySet())).isEmpty();
    assertThat(nine.keptByWaiting(NodeId.of("n4"), ids(1))).containsExactly("c");
    assertThat(RULES.tolerance(of(List.of("a", "b", "c"), "majority")).sites()
        .keptByWaiting(NodeId.of("n1"), Collections.emptySet())).isEmpty();
  }
}
