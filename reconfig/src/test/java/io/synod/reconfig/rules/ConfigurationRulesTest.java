package io.synod.reconfig.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.quorum.CheapPlugin;
import io.synod.quorum.FlexiblePlugin;
import io.synod.quorum.GridPlugin;
import io.synod.quorum.MajorityPlugin;
import io.synod.quorum.WriteAllPlugin;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the rules refuse, and what they promise. */
class ConfigurationRulesTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N3 = NodeId.of("n3");
  private static final Map<String, Plugins.Quorum> PLUGINS = Map.of(
      "majority", new MajorityPlugin(), "all", new WriteAllPlugin(), "cheap", new CheapPlugin(),
      "flexible", new FlexiblePlugin(), "own", new CheapPlugin(), "grid", new GridPlugin());

  /** {@code traits} may have the words master, lease, fixed, classic and manual. */
  private static ConfigurationRules rules(String traits) {
    return new ConfigurationRules(new Quorums(PLUGINS::get)::unchecked, new NodeTraits(
        Optional.of(N1).filter(id -> traits.contains("fixed")), traits.contains("lease"), true,
        true, traits.contains("master") ? Authority.MASTER : Authority.LOG,
        traits.contains("manual") ? List.of() : List.of(Failover.AUXILIARIES, Failover.MASTER),
        Optional.of(traits.contains("classic") ? ConsensusMode.CLASSIC : ConsensusMode.FAST),
        Map.of()));
  }

  /** One letter for each member: acceptor, learner, auxiliary (x), proposer or disk. */
  private static Configuration of(String roles, String quorum) {
    return new Configuration(IntStream.rangeClosed(1, roles.length()).mapToObj(i -> {
      Role role = Role.values()["alxpd".indexOf(roles.charAt(i - 1))];
      return new Member(NodeId.of("n" + i), Incarnation.FIRST_STORE,
          URI.create(role == Role.PASSIVE ? "disk:///" + i : "node://host:" + i), role);
    }).toList(), quorum);
  }

  /** With n3 as a learner that names its real store. */
  private static Configuration withStoredLearner(String quorum) {
    Configuration all = of("aaa", quorum);
    return all.members(all.members().stream().map(member -> !member.id().equals(N3) ? member
        : new Member(N3, new Incarnation(7), member.acceptor(), Role.LEARNER)).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "'', aaaaa, majority, 2", "'', aaa, all, 0", "master, aaa, all, 2",
    "master, aaa, flexible:read=1, 2", "master, aaa, flexible:write=3, 0", "master, aad, all, 0",
    "'', aaaxx, own, 2", "'', aaax, majority, 1", "fixed, aaa, majority, 0",
    "'', pddd, majority, 0", "'', ppddd, majority, 1", "lease, ppddd, majority, 0",
    "'', aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, majority, 15", "master, aaaaaaaaaa, all, 9",
    "'', ppddddddddddddddddd, majority, 1", "manual, aax, cheap, 0",
      "manual master, aaa, all, 0"})
  void toleranceFollowsFromProperties(String traits, String roles, String quorum, int failures) {
    Verdict verdict = rules(traits).judge(of(roles, quorum));

    assertThat(verdict.refusals()).isEmpty();
    assertThat(verdict.tolerance().orElseThrow().smallestLoss()).hasSize(failures + 1);
    Tolerance tolerance = verdict.tolerance().orElseThrow();
    List<NodeId> members = tolerance.members();
    assertThat(tolerance.tolerates(Set.copyOf(members.subList(0, failures)))).isTrue();
    assertThat(tolerance.tolerates(Set.copyOf(members.subList(0, failures + 1)))).isFalse();
  }

  @Test
  void aChangeWithThousandsOfAcceptorsIsRefusedBeforeItsQuorumsAreChecked() {
    assertThat(rules("").judge(of("aaa", "majority"), of("a".repeat(2_000), "unknown"), id -> true)
        .refusals()).singleElement().asString().contains("at most 64 acceptors, not 1997");
  }

  /** Nodes of different releases compare these numbers. */
  @ParameterizedTest
  @CsvSource({"aax, 2879644710", "aaaaaxxxx, 1036372458", "aaaaaaxxxx, 2623714591"})
  void theFingerprintOfQuorumsNeverChanges(String roles, long fingerprint) {
    assertThat(QuorumTraits.fingerprint(rules("").quorums().apply(of(roles, "cheap"))))
        .isEqualTo(fingerprint);
  }

  @ParameterizedTest
  @CsvSource({
    "lease, aax, own, grant no lease", "lease, aaax, majority, grant no lease",
    "'', aax, majority, need them for good", "'', aax, all, write quorum by themselves",
    "fixed, laa, majority, synod.election.leader"})
  void aFileAndAChangeAreRefusedAlike(String traits, String roles, String quorum, String why) {
    Configuration wanted = of(roles, quorum);

    assertThat(rules(traits).judge(wanted).refusals()).asString().contains(why);
    assertThat(rules(traits).judge(of("aaa", "majority"), wanted).refusals()).asString()
        .contains(why);
  }

  @Test
  void aClusterThatHasAContradictionCanStillChangeItsMembers() {
    Verdict verdict = rules("lease").judge(of("aax", "cheap"), of("aaxa", "cheap"));

    assertThat(verdict.refusals()).isEmpty();
    assertThat(verdict.inherited()).asString().contains("grant no lease");
  }

  @Test
  void anElectionThatIsReplacedDoesNotLowerTheTolerance() {
    assertThat(rules("lease").tolerance(of("aax", "cheap")).smallestLoss()).hasSize(2);
    assertThat(rules("lease master").tolerance(of("aa", "all")).smallestLoss()).hasSize(2);
  }

  @Test
  void aSuspendedMemberMustBeAbleToGetItsVoteBack() {
    Configuration before = withStoredLearner("all");
    ConfigurationRules rules = rules("master");

    assertThat(List.of(before.quorum("majority"), before.authority(Authority.LOG))).allSatisfy(
        wanted -> assertThat(rules.judge(before, wanted).refusals()).asString().contains("[n3]"));
    assertThat(rules.judge(before, of("aal", "majority")).refusals()).isEmpty();
  }

  @Test
  void aSuspensionOutlastsAChangeToQuorumsWithAFailover() {
    Configuration before = withStoredLearner("all");
    Configuration wanted = before.quorum("flexible:read=1");

    assertThat(rules("master").judge(before, wanted).refusals()).isEmpty();
    assertThat(Suspension.in(Suspension.carriedOver(before, wanted))).containsExactly(N3);
  }

  @Test
  void aLearnerOfAnEarlierReleaseNeverCountsAsSuspended() {
    Configuration before = withStoredLearner("flexible:read=1");

    assertThat(Suspension.in(before)).isEmpty();
    assertThat(Suspension.in(Suspension.carriedOver(before, before.quorum("all")))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', aaa, all, no quorum", "'', aax, cheap, keep the log",
    "lease, ppddd, majority, elect a leader", "'', plddd, majority, elect a leader"})
  void aChangeThatNeedsASilentMemberCannotBecomeActive(
      String traits, String roles, String quorum, String why) {
    assertThat(rules(traits).judge(of("aaa", "majority"), of(roles, quorum), id -> !id.equals(N1))
        .obstacle()).asString().contains(why, "start [n1]");
  }

  @ParameterizedTest
  @CsvSource({"master, true", "'', false"})
  void onlyAChangeByAMasterNeedsAReadQuorumOfTheLastEra(String traits, boolean waits) {
    Set<NodeId> left = Set.of(N1, NodeId.of("n2"));
    assertThat(rules(traits).judge(of("aaaa", "flexible:write=2"), of("aa", "majority"),
        left::contains).obstacle().isPresent()).isEqualTo(waits);
  }

  @ParameterizedTest
  @ValueSource(strings = {"acceptors", "isReadQuorum", "isWriteQuorum", "quorumWatermark",
      "excluding", "expectsAuxiliaries", "expectsLostVotes"})
  void quorumsWithAMethodThatThrowsAreRefused(String broken) {
    Configuration before = of("aaa", "majority");
    QuorumSystem sound = rules("").quorums().apply(before);
    QuorumSystem throwing = (QuorumSystem) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {QuorumSystem.class}, (self, method, arguments) -> {
          if (method.getName().equals(broken)) {
            throw new NoClassDefFoundError("Missing");
          }
          return method.invoke(sound, arguments);
        });
    ConfigurationRules rules = new ConfigurationRules(
        any -> any.equals(before) ? sound : throwing, rules("lease").node());
    assertThat(rules.judge(before, before.quorum("own")).refusals()).asString()
        .contains("NoClassDefFoundError: Missing");
  }

  @ParameterizedTest
  @CsvSource({
    "'', flexible:write=2, n1, n1 n2, 0", "fixed, flexible:write=2, n1, n1 n2, 0",
    "'', flexible:write=2, n3, n1 n2, -1", "'', flexible:write=2, , n1 n2, -1",
    "'', flexible:write=2, n1, n1, -1", "'', flexible:read=2, n1, n1 n2, -1",
    "classic, flexible:write=2, n1, n1 n2, -1", "lease, flexible:write=2, n1, n1 n2, -1",
    "'', majority, n1, n1 n2, -1"})
  void aLeaderInOfficeNeedsOnlyAWriteQuorum(
      String traits, String quorum, String leader, String running, int failures) {
    assertThat(rules(traits).tolerance(of("aaaa", quorum)).with(id -> running.contains(id.name()),
        List.of(), List.of(), Optional.ofNullable(leader).map(NodeId::of)).tolerates())
        .isEqualTo(failures);
  }

  @ParameterizedTest
  @CsvSource({
    "grid:rows=2, a b c d, a c d e, true", "grid:rows=2, a b d e, a c d e, false",
    "grid:rows=2, a b c d, a b c d e f, true", "grid:rows=2, a b d e, a b c d e f, false",
    "grid:rows=2, a b c d, a b c, true", "grid:rows=2, a b c, b c d, true",
    "grid:rows=2, a b c d e f g h i j k l, a c d e f g h i j k l m, true",
    "majority, a b c, a c d, false", "majority, a b c, a b c d, false",
    "flexible:read=2, a b c d, a b c, false", "grid:rows=2, a b c d, a, false"})
  void aChangeThatMovesOtherMembersWarns(String quorum, String from, String to, boolean warns) {
    assertThat(QuorumShift.warning(rules("").quorums(), named(from, quorum), named(to, quorum))
        .isPresent()).isEqualTo(warns);
  }

  private static Configuration named(String names, String quorum) {
    return new Configuration(
        Stream.of(names.split(" ")).map(id -> Member.initial(id, id + ":1")).toList(), quorum);
  }
}
