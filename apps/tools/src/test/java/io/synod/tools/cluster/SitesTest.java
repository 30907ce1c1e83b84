package io.synod.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.ChangePlan.FaultTolerance;
import io.synod.api.membership.ChangePlan.SiteLoss;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.replication.Outcome;
import io.synod.commands.site.SiteLayout;
import io.synod.quorum.Distances;
import io.synod.runtime.node.StopAdvisor;
import io.synod.tools.load.CountingMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real nodes in sites. Those beyond the first members begin again in the first site. */
@Tag("slow")
class SitesTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir
  private Path directory;
  private LocalCluster cluster;

  private void start(String sites, String quorum, String preferred) {
    List<String> each = List.of(sites.split(" "));
    cluster = new LocalCluster("sites", each.size(), 3, directory,
        Map.of("synod.quorum", quorum, "synod.election.prefer", preferred,
            "synod.election.prefer-after", "500ms", "synod.election.timeout", "1s"),
        CountingMachine::new, new SynodStarter());
    cluster.sites(new SiteLayout(each, Distances.NONE));
    cluster.start();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private int awaitLeaderIn(String site) {
    return await().atMost(PATIENCE).until(cluster::leader, leader -> leader.flatMap(
        node -> cluster.seat(node).site()).equals(Optional.of(site))).orElseThrow();
  }

  private void assertServes(int node) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(
        join(cluster.node(node).submit(new byte[1]))).isInstanceOf(Outcome.Applied.class));
  }

  private void assertSays(int node, String site, SiteLoss loss) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(
        join(cluster.node(node).membership().status()).tolerance().map(FaultTolerance::sites)
            .orElseThrow()).containsEntry(site, loss));
  }

  private ChangeOutcome change(int node, Change change) {
    return await().atMost(PATIENCE).until(
        () -> join(cluster.node(node).membership().change(change, step -> { })),
        outcome -> !(outcome instanceof ChangeOutcome.Refused refused)
            || refused.kind() == ChangeOutcome.Refused.Kind.FINAL);
  }

  @ParameterizedTest
  @CsvSource({
      "majority/majority, ap ap ap eu eu eu us us us, CONTINUES",
      "majority+2/1,      ap ap eu eu us,             CONTINUES",
      "eu/majority,       ap ap eu eu eu,             CONTINUES",
      "2/1,               ap ap eu eu us us,          CONTINUES",
      "1/all,             ap ap eu eu,                NEEDS_LEADER"})
  void aLostSiteIsSurvivedAndReplaced(String rule, String sites, SiteLoss loss) {
    start(sites, "sites:write=" + rule, "eu");
    int size = cluster.size() - 3;
    int lost = List.of(sites.split(" ")).lastIndexOf("ap") + 1;
    int leader = awaitLeaderIn("eu");
    assertServes(0);
    assertSays(leader, "ap", loss);

    IntStream.range(0, lost).forEach(cluster::kill);
    assertServes(leader);
    IntStream.range(size, size + lost).forEach(cluster::start);
    List<Seat> seats = IntStream.range(lost, size + lost).mapToObj(cluster::seat).toList();
    assertThat(change(leader, new Change.SetMembers(seats))).isInstanceOfSatisfying(
        ChangeOutcome.Active.class, active -> assertThat(active.warnings()).isEmpty());

    assertServes(size);
    assertSays(awaitLeaderIn("eu"), "ap", loss);
  }

  @Test
  void theSiteThatWritesAloneCanTakeCommandsWithIt() {
    start("eu eu eu us us", "sites:write=eu/majority", "eu");
    assertSays(awaitLeaderIn("eu"), "eu", SiteLoss.LOSES_COMMANDS);
    IntStream.range(0, 3).forEach(cluster::kill);
    await().atMost(PATIENCE).until(() -> cluster.status(3).orElseThrow().problem().isPresent());

    IntStream.range(0, 2).forEach(cluster::start);
    assertServes(3);
  }

  @Test
  void aForgottenSiteIsRefusedAndAWorseOneGetsAWarning() {
    start("eu us ap", "majority", "eu");
    int leader = awaitLeaderIn("eu");
    cluster.start(3);
    Seat plain = Seat.of(NodeId.of("n4"), cluster.addresses(3).member());
    assertThat(change(leader, new Change.Replace(NodeId.of("n3"), plain))).asString()
        .contains("n4 has no site", "as in ap/n4@");
    int follower = 1;
    assertThat(change(follower, new Change.Add(plain))).asString()
        .contains("n4 has no site", "as in eu/n4@");

    Change crowding = new Change.Replace(NodeId.of("n3"), plain.in("eu"));
    assertThat(join(cluster.node(leader).membership().plan(crowding)).warnings())
        .anyMatch(warning -> warning.contains("site eu is lost after this change"));
    assertThat(change(leader, crowding)).isInstanceOfSatisfying(ChangeOutcome.Active.class,
        active -> assertThat(active.warnings()).singleElement().asString().contains("site eu"));
  }

  private Optional<String> whyNeeded(int asked, String member) {
    return join(((StopAdvisor) cluster.node(asked)).whyNeeded(NodeId.of(member)));
  }

  @Test
  void aStopThatCostsASiteWaitsForTheMemberThatIsAway() {
    start("a b c d e", "majority", "a");
    assertServes(awaitLeaderIn("a"));
    cluster.kill(4);
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(whyNeeded(0, "n4").orElseThrow())
        .contains("the loss of the site a or b or c would stop the service", "n5 does not answer"));
    assertThat(whyNeeded(0, "n1").orElseThrow()).contains("the loss of the site b or c or d");

    cluster.start(4);
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(whyNeeded(0, "n4")).isEmpty());
  }
}
