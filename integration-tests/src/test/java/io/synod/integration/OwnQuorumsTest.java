package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.format.Feature;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.node.Node;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole nodes check the quorums of a plugin, and give it its keys. */
@Tag("slow")
class OwnQuorumsTest {
  private static final Setting<Integer> COPIES = Setting.integer("synod.own.copies", 1, 1, 9, "");
  private static final Setting<String> SITES = Setting.text("synod.own.sites", "all", "");
  private static final Own HALVES = new Own((all, copies) -> List.of((all + 1) / 2, (all + 1) / 2));
  private static final Own COPYING = new Own((all, copies) -> List.of(all - copies + 1, copies));
  private static final String ONE = "n1@127.0.0.1:1";
  private static final String SECOND = "n2@127.0.0.1:2";
  private static final String TWO = ONE + "," + SECOND;
  private static final String DISJOINT = "has no acceptor in common";

  @TempDir
  private Path directory;
  private final List<Node> nodes = new ArrayList<>();

  /** {@code sizes} gives those of read and write quorums, from the acceptors and the key. */
  private record Own(BiFunction<Integer, Integer, List<Integer>> sizes) implements Plugins.Quorum {
    @Override
    public String name() {
      return "own";
    }

    @Override
    public List<Setting<?>> settings() {
      return List.of(COPIES, SITES);
    }

    @Override
    public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
      return new Counted(acceptors, sizes.apply(acceptors.size(), settings.get(COPIES)));
    }
  }

  private record Counted(List<NodeId> acceptors, List<Integer> sizes) implements QuorumSystem {
    @Override
    public boolean isReadQuorum(Set<NodeId> answered) {
      return acceptors.stream().filter(answered::contains).count() >= sizes.get(0);
    }

    @Override
    public boolean isWriteQuorum(Set<NodeId> voted) {
      return acceptors.stream().filter(voted::contains).count() >= sizes.get(1);
    }
  }

  private NodeBuilder builder(int number, String members) {
    return Synod.node().set("synod.node", "n" + number).set("synod.cluster", "own")
        .set("synod.members", members).set("synod.listen", "127.0.0.1:" + number)
        .set("synod.transport", "local").stateMachine(new Tally())
        .set("synod.data", directory.resolve("n" + number).toString());
  }

  private Node start(int number, String members, Own plugin, int copies) throws Exception {
    Node node =
        builder(number, members).set(COPIES.key(), Integer.toString(copies)).plugin(plugin).start();
    nodes.add(node);
    return node;
  }

  private Node startBoth(String members, Own plugin, int copies) throws Exception {
    stop();
    Node first = start(1, members, plugin, copies);
    start(2, members, plugin, copies);
    await().until(() -> result(first.status()).logFormat() == Feature.HIGHEST_LEVEL
        && result(first.status()).leader().isPresent());
    return first;
  }

  private static <T> T result(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
  }

  private static ChangeOutcome change(Node node, Change change) {
    return result(node.membership().change(change, step -> {}));
  }

  private static void awaitWarning(Node node, String text) {
    await().untilAsserted(
        () -> assertThat(result(node.status()).warning().orElse("")).contains(text));
  }

  @AfterEach
  void stop() {
    nodes.forEach(Node::kill);
    nodes.clear();
  }

  @Test
  void aFileWithDisjointQuorumsIsRefused() {
    assertThatThrownBy(() -> start(1, TWO, HALVES, 1)).hasMessageContaining(DISJOINT);
  }

  @Test
  void aFileThatAsksForMoreCopiesThanAcceptorsIsRefused() {
    assertThatThrownBy(() -> start(1, TWO, COPYING, 3)).hasMessageContaining("synod.own.copies=3");
  }

  @Test
  void aMemberThatMakesTheQuorumsDisjointJoinsOnlyWithOthers() throws Exception {
    Node node = startBoth(ONE, HALVES, 1);
    Change add = new Change.Add(Seat.parse(SECOND));
    assertThat(result(node.membership().plan(add)).refusals()).asString().contains(DISJOINT);
    assertThat(change(node, add)).asString().contains(DISJOINT, "members set");
    assertThat(change(node,
        new Change.SetWithQuorum(List.of(Seat.parse(ONE), Seat.parse(SECOND)), "majority")))
        .isInstanceOf(ChangeOutcome.Active.class);
  }

  @Test
  void aClusterThatHasDisjointQuorumsWarnsAndCanLeaveThem() throws Exception {
    startBoth(TWO, COPYING, 1);
    Node node = startBoth(ONE, HALVES, 1);
    awaitWarning(node, DISJOINT);
    assertThat(change(node, new Change.Quorum("majority")))
        .isInstanceOf(ChangeOutcome.Active.class);
  }

  @Test
  void foundersWhoseKeysDifferDoNotStart() throws Exception {
    CompletionStage<Void> first = start(1, TWO, COPYING, 1).stopped();
    assertThatThrownBy(
        () -> result(first.acceptEither(start(2, TWO, COPYING, 2).stopped(), none -> {})))
        .hasStackTraceContaining("synod.own.copies=2");
  }

  @Test
  void aChangedKeyIsReportedUntilAChangeNamesTheQuorums() throws Exception {
    startBoth(TWO, COPYING, 1);
    Node node = startBoth(TWO, COPYING, 2);
    awaitWarning(node, "members quorum own:synod.own.copies=2");
    assertThat(change(node, new Change.Mode(ConsensusMode.CLASSIC))).isInstanceOfSatisfying(
        ChangeOutcome.Active.class,
        active -> assertThat(active.configuration().quorum()).isEqualTo("own"));
    assertThat(change(node, new Change.Quorum("own"))).isInstanceOfSatisfying(
        ChangeOutcome.Active.class,
        active -> assertThat(active.configuration().quorum()).isEqualTo("own:synod.own.copies=2"));
    await().until(() -> result(node.status()).warning().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "''", "n1=a, n2=b+c:100%@log", "Zürich"})
  void everyTextReachesThePlugin(String text) {
    String spec = Quorums.spec(COPYING, Settings.DEFAULTS.with(SITES, text).with(COPIES, 2));
    assertThat(Quorums.settings(COPYING, spec).get(SITES)).isEqualTo(text);
    assertThat(Quorums.settings(COPYING, spec).get(COPIES)).isEqualTo(2);
  }

  @Test
  void aHostCreatesNoGroupWithDisjointQuorums() throws Exception {
    try (Host host = Synod.host().set("synod.node", "n1").set("synod.members", ONE)
        .set("synod.transport", "local").set("synod.data", directory.toString())
        .plugin(HALVES).machines(group -> new Tally()).start()) {
      assertThatThrownBy(() -> result(host.create(GroupSpec.named("a").copies(2))))
          .hasMessageContaining(DISJOINT);
    }
  }

  @Test
  void aMemberWhoseJarMakesOtherQuorumsIsNamed() throws Exception {
    Node node = start(1, TWO, COPYING, 1);
    start(2, TWO, new Own((all, copies) -> List.of(all, all)), 1);
    await().until(() -> result(node.status()).logFormat() == Feature.HIGHEST_LEVEL);
    Change change = new Change.Quorum("own:synod.own.sites=two");

    assertThat(result(node.membership().plan(change)).refusals()).asString()
        .contains("at n2: the plugin own makes other quorums");
    assertThat(change(node, change)).asString().contains("install the same jar");
  }

  @Test
  void aNewMemberWithoutThePluginIsNamed() throws Exception {
    Node node = start(1, ONE, COPYING, 1);
    nodes.add(builder(2, ONE).start());

    assertThat(change(node, new Change.Add(Seat.parse(SECOND)))).asString()
        .contains("Refused", "at n2: ", "own");
  }

  @Test
  void aMemberDoesNotStartWithoutThePluginOfItsEra() throws Exception {
    result(start(1, ONE, COPYING, 1).membership()
        .change(new Change.Mode(ConsensusMode.CLASSIC), step -> {}));
    stop();

    assertThatThrownBy(() -> nodes.add(builder(1, ONE).start()))
        .hasMessageContaining("put its jar");
  }

  @Test
  void aSingleMemberBeginsWithMajoritiesIfQuorumsWithoutParametersNeedMore() throws Exception {
    Own forThree = new Own((all, copies) -> List.of(2, 2));

    Node node = start(1, ONE, forThree, 1);

    assertThat(result(node.status()).configuration().quorum()).isEqualTo("majority");
  }
}
