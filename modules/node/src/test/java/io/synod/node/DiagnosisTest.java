package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.DiskState;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three nodes that lose one kind of message. They still hear each other and have a leader, so only
 * the missing progress shows the problem.
 */
class DiagnosisTest {
  private static final int STEP_MILLIS = 5;

  private final Map<NodeId, Node> nodes = new TreeMap<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private final List<ReadOutcome> reads = new ArrayList<>();
  private BiPredicate<Node, Message> lost = (from, message) -> false;
  /** A node that gets no proposals. */
  private Optional<Node> deaf = Optional.empty();
  private Node leader;
  private Node follower;
  private Node third;

  private record Node(LayerHarness harness, FakeProcess process, NodeCore core) {
    NodeStatus status() {
      return core.report().status();
    }

    Optional<String> problem() {
      return status().problem();
    }

    List<String> logged(String text) {
      return harness.notes().stream().filter(line -> line.contains(text)).toList();
    }
  }

  @BeforeEach
  void start() {
    Settings settings =
        Settings.DEFAULTS.with(ReplicationSettings.REQUEST_TIMEOUT, Duration.ofSeconds(1));
    for (NodeId id : List.of(N1, N2, N3)) {
      LayerHarness harness = new LayerHarness(id, new Incarnation(100L + nodes.size()));
      FakeProcess process = new FakeProcess();
      nodes.put(id, new Node(harness, process, process.core(RealLayers.layers(
          harness.context(settings), true, new ListMachine(), new FakeSnapshots()))));
    }
    nodes.values().forEach(node -> node.core().start(true));
    run(3000);
    leader = nodes.get(nodes.get(N1).status().leader().orElseThrow());
    List<Node> others = nodes.values().stream().filter(node -> !node.equals(leader)).toList();
    follower = others.get(0);
    third = others.get(1);
  }

  private void run(int millis) {
    for (int i = 0; i < millis; i += STEP_MILLIS) {
      nodes.forEach((id, node) -> {
        node.harness().advance(STEP_MILLIS);
        node.core().endOfTurn();
        node.harness().takePersisted();
        node.harness().forced();
        for (LayerHarness.Sent sent : node.harness().takeSent()) {
          boolean unheard = sent.message() instanceof RegisterMessage.Accept
              && deaf.equals(Optional.of(nodes.get(sent.to())));
          if (!unheard && !lost.test(node, sent.message())) {
            nodes.get(sent.to()).core().onMessage(id, sent.message());
          }
        }
      });
    }
  }

  private void submit(Node node) {
    node.core().machine().submit(bytes("x"), outcomes::add);
  }

  private void loseVotesOfFollowers() {
    lost = (from, message) -> !from.equals(leader) && message instanceof RegisterMessage.Accepted;
  }

  private void repair() {
    lost = (from, message) -> false;
    run(4000);
  }

  @Test
  void theLeaderAndTheNodeOfTheCallerReportCommandsWithoutProgress() {
    loseVotesOfFollowers();
    submit(follower);
    run(3000);
    assertThat(follower.problem()).as("as long as an election").isEmpty();

    run(2500);

    assertThat(leader.problem().orElseThrow()).contains("commands have made no progress for 5 s")
        .contains("have not voted")
        .contains(List.of(follower.status().node(), third.status().node()).toString());
    assertThat(follower.problem().orElseThrow())
        .contains("the leader is " + leader.status().node());
    assertThat(follower.status().localProblem()).isFalse();
    assertThat(List.of(leader, follower))
        .allSatisfy(node -> assertThat(node.logged("no progress")).hasSize(1));
  }

  @Test
  void theProblemStaysWhileCommandsTimeOutOneAfterTheOther() {
    loseVotesOfFollowers();
    submit(follower);
    run(5000);

    for (int i = 0; i < 100; i++) {
      if (i % 25 == 0) {
        submit(follower);
      }
      run(100);
      assertThat(follower.problem()).isPresent();
    }
    assertThat(outcomes).hasSize(5).noneMatch(Outcome.Applied.class::isInstance);
    assertThat(follower.logged("no progress")).hasSize(1);
  }

  @Test
  void theProblemEndsWithoutAnyCaller() {
    lost = (from, message) -> message instanceof ReplicationMessage.Forward;
    follower.core().machine().openSession(1, session -> {});
    run(15_000);
    assertThat(follower.status().pendingCommands()).isZero();
    assertThat(follower.problem()).isPresent();

    repair();

    assertThat(follower.problem()).isEmpty();
    assertThat(follower.logged("makes progress again")).hasSize(1);
    InstanceId decided = leader.status().decided();
    run(5000);
    assertThat(leader.status().decided()).as("the probes have ended").isEqualTo(decided);
  }

  @Test
  void theCommandsOfOthersDoNotHideThatThoseOfThisNodeWait() {
    lost = (from, message) ->
        from.equals(follower) && message instanceof ReplicationMessage.Forward;
    submit(follower);
    for (int i = 0; i < 12; i++) {
      submit(third);
      run(500);
    }

    assertThat(follower.problem()).isPresent();
    assertThat(follower.status().localProblem()).isTrue();
    assertThat(leader.problem()).isEmpty();
    assertThat(third.problem()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"LINEARIZABLE", "LEASE"})
  void readsWithoutAnAnswerAreAProblemUntilOneCouldBeAnswered(ReadMode mode) {
    lost = (from, message) -> message instanceof ReplicationMessage.ReadIndexReply;
    follower.core().machine().read(mode, InstanceId.NONE, bytes(""), reads::add);
    for (int i = 0; i < 12; i++) {
      submit(follower);
      run(500);
    }
    assertThat(follower.problem().orElseThrow()).contains("reads have made no progress");

    repair();

    assertThat(follower.problem()).isEmpty();
    assertThat(reads).singleElement().isInstanceOf(ReadOutcome.Unavailable.class);
  }

  @Test
  void aReadThatAsksForAFutureInstanceIsNoProblemOfTheNode() {
    for (int i = 0; i < 12; i++) {
      follower.core().machine().read(ReadMode.STALE, InstanceId.of(1000), bytes(""), reads::add);
      run(500);
    }

    assertThat(reads).isNotEmpty().allMatch(ReadOutcome.Unavailable.class::isInstance);
    assertThat(follower.problem()).isEmpty();
  }

  @Test
  void aNodeAtWhichSomeCommandAlwaysWaitsHasNoProblem() {
    for (int i = 0; i < 1200; i++) {
      submit(follower);
      run(STEP_MILLIS);
      assertThat(follower.status().pendingCommands()).isPositive();
    }

    assertThat(nodes.values()).allSatisfy(node -> assertThat(node.problem()).isEmpty());
  }

  @Test
  void aNodeThatLacksWhatTheLeaderHadSecondsAgoIsNotReadyUntilItHasCaughtUp() {
    lost = (from, message) -> message instanceof BroadcastMessage.Decisions;
    deaf = Optional.of(follower);
    submit(leader);
    run(2000);
    assertThat(follower.problem()).as("a short delay").isEmpty();

    run(5000);
    assertThat(follower.problem().orElseThrow()).contains("this node catches up");
    assertThat(follower.status().localProblem()).isTrue();

    deaf = Optional.empty();
    repair();
    assertThat(follower.problem()).isEmpty();
  }

  @Test
  void aContributedCauseShowsOnlyWithoutProgress() {
    leader.process().concerns.cause(() -> Optional.of("the moon is full"));
    assertThat(leader.problem()).isEmpty();

    loseVotesOfFollowers();
    submit(leader);
    run(5000);

    assertThat(leader.problem().orElseThrow()).contains("s: the moon is full; ");
  }

  @Test
  void contributedWarningsAreShownTogetherAndLoggedWithTheirEnds() {
    AtomicReference<String> first = new AtomicReference<>("it rains");
    leader.process().concerns.warning(() -> Optional.ofNullable(first.get()), "it is dry");
    leader.process().concerns.warning(() -> Optional.of("it is cold"), "it is warm");
    run(6000);
    assertThat(leader.status().warning()).hasValue("it rains. Also: it is cold");
    assertThat(leader.problem()).isEmpty();

    first.set(null);
    run(2000);

    assertThat(leader.status().warning()).hasValue("it is cold");
    assertThat(List.of("it rains", "it is cold", "it is dry"))
        .allSatisfy(text -> assertThat(leader.logged(text)).hasSize(1));
    assertThat(leader.logged("it is warm")).isEmpty();
  }

  @Test
  void aContributedProblemShowsWithoutAnyRequest() {
    leader.process().concerns.problem(() -> Optional.of("the key is taken"), "the key is free");

    assertThat(leader.problem()).hasValue("the key is taken");
  }

  private void fillDisk(Node node, DiskState state) {
    node.process().disk = state;
  }

  @Test
  void aNodeWhoseDiskIsFullIsNotReadyWhileTheOthersAre() {
    fillDisk(follower, DiskState.FULL);
    run(1000);
    assertThat(follower.problem().orElseThrow())
        .contains("rejects writes", "the disk of " + follower.status().node(), "free some space");
    assertThat(follower.status().localProblem()).isTrue();
    assertThat(third.problem()).isEmpty();
    fillDisk(follower, DiskState.GOOD);
    run(100);
    assertThat(follower.problem()).isEmpty();
  }

  @Test
  void noNodeIsReadyWhileTooManyDisksAreFull() {
    fillDisk(follower, DiskState.FULL);
    fillDisk(third, DiskState.FULL);
    run(1000);
    assertThat(leader.problem().orElseThrow())
        .contains("rejects writes", follower.status().node().name(), third.status().node().name());
    assertThat(leader.status().localProblem()).isFalse();
  }

  @Test
  void aNodeWhoseHeapIsFullIsNotReady() {
    follower.process().heap = Optional.of("the heap is full");
    assertThat(follower.problem().orElseThrow()).contains("rejects writes", "the heap is full");
  }

  @Test
  void aNodeThatIsElectedWhileItIsBehindIsNotReady() {
    lost = (from, message) -> message instanceof BroadcastMessage.Decisions;
    deaf = Optional.of(follower);
    submit(leader);
    run(1000);
    leader.core().leadership().request(follower.status().node());
    run(6000);
    assertThat(follower.status().leader()).hasValue(follower.status().node());
    assertThat(follower.problem().orElseThrow()).contains("this node catches up");
  }
}
