package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.DiskState;
import io.synod.api.membership.Seat;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.DurableRecord;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Five nodes in one process; three of them are members, and the members change. */
@Tag("slow")
class MovingClusterTest {
  private static final Era ONE = new Era(1);

  private final Map<NodeId, Node> nodes = new TreeMap<>();
  private final Set<NodeId> stopped = new TreeSet<>();
  /** Whether nodes drop the messages that a process does not send. */
  private boolean strict;
  private Predicate<Message> lost = message -> false;
  private Predicate<LayerHarness.Sent> lostOnItsWay = sent -> false;
  private final List<Outcome> outcomes = new ArrayList<>();
  private final List<ChangeOutcome> changes = new ArrayList<>();

  private static final class Node {
    private final NodeId id;
    private final Incarnation store;
    private LayerHarness harness;
    private final List<DurableRecord> journal = new ArrayList<>();
    private ListMachine machine;
    private FakeProcess process;
    private NodeCore core;

    Node(NodeId id, int number) {
      this.id = id;
      this.store = new Incarnation(100L + number);
    }

    /** With other timers: those of its earlier run are gone. */
    void start(boolean fresh) {
      harness = new LayerHarness(id, store);
      machine = new ListMachine();
      Settings settings = Settings.DEFAULTS.with(ReplicationSettings.NEW_INCARNATION, true)
          .with(ChangeSettings.CHEAP_FAILURE_TIMEOUT, Duration.ZERO);
      process = new FakeProcess();
      core = process.core(
          RealLayers.layers(harness.context(settings), true, machine, new FakeSnapshots()));
      List.copyOf(journal).forEach(core::recover);
      core.start(fresh);
    }
  }

  private void startAll() {
    for (int i = 1; i <= 5; i++) {
      NodeId id = NodeId.of("n" + i);
      nodes.put(id, new Node(id, i));
    }
    nodes.values().forEach(node -> node.start(true));
    run(2000);
  }

  /** Runs turns of all loops: advances the time, forces records, delivers messages. */
  private void run(int millis) {
    for (int i = 0; i < millis; i++) {
      nodes.forEach((id, node) -> {
        if (!stopped.contains(id)) {
          turn(id, node);
        }
      });
    }
  }

  private void turn(NodeId id, Node node) {
    node.harness.advance(1);
    node.core.endOfTurn();
    node.journal.addAll(node.harness.takePersisted());
    node.harness.forced();
    for (LayerHarness.Sent sent : node.harness.takeSent()) {
      if (!stopped.contains(sent.to()) && !lost.test(sent.message()) && !lostOnItsWay.test(sent)
          && (!strict || sent.to().equals(id) || node.core.peers().sendsTo(sent.to()))) {
        nodes.get(sent.to()).core.onMessage(id, sent.message());
      }
    }
  }

  private Node node(String id) {
    return nodes.get(NodeId.of(id));
  }

  private Node leader() {
    List<Node> leading = nodes.entrySet().stream()
        .filter(e -> !stopped.contains(e.getKey()) && e.getValue().core.report().status().leading())
        .map(Map.Entry::getValue).toList();
    assertThat(leading).as("who leads").hasSize(1);
    return leading.get(0);
  }

  private void submit(Node to, String command) {
    to.core.machine().submit(bytes(command), outcomes::add);
  }

  private void change(Era expected, String... members) {
    change(expected,
        LayerHarness.members(members).members().stream().map(Seat::of).toList());
  }

  private void change(Era expected, List<Seat> seats) {
    change(expected, new Change.SetMembers(seats));
  }

  private void change(Era expected, Change change) {
    request(expected, change);
    run(3000);
  }

  private void request(Era expected, Change change) {
    request(leader(), expected, change);
  }

  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  private void request(Node at, Era expected, Change change) {
    at.core.members().client().change(
        Optional.of(expected), change, new ReconfigurationClient.Listener() {
          @Override
          public void doing(String what) {}

          @Override
          public void done(ChangeOutcome outcome) {
            changes.add(outcome);
          }
        });
  }

  private void stop(String... ids) {
    for (String id : ids) {
      stopped.add(NodeId.of(id));
    }
  }

  @Test
  void aClusterMovesToOtherNodesWithoutLosingCommands() {
    startAll();
    submit(leader(), "before");
    run(200);
    change(Era.ZERO, "n3", "n4", "n5");
    assertThat(changes).singleElement().isInstanceOfSatisfying(ChangeOutcome.Active.class, c -> {
      assertThat(c.era()).isEqualTo(ONE);
      assertThat(c.safeToStop()).containsExactly(NodeId.of("n1"), NodeId.of("n2"));
      assertThat(c.configuration().ids())
          .containsExactly(NodeId.of("n3"), NodeId.of("n4"), NodeId.of("n5"));
    });
    stop("n1", "n2");
    run(5000);
    submit(leader(), "after");
    run(1000);
    assertThat(outcomes).hasSize(2).allMatch(Outcome.Applied.class::isInstance);
    assertThat(leader().core.report().status().configuration().ids()).contains(NodeId.of("n4"));
    String history = node("n3").machine.history();
    assertThat(history).contains("before@").contains("after@");
    assertThat(List.of(node("n4").machine.history(), node("n5").machine.history()))
        .containsOnly(history);
  }

  @Test
  void oldMembersLearnTheNewEra() {
    startAll();
    change(Era.ZERO, "n3", "n4", "n5");
    for (Node node : nodes.values()) {
      assertThat(node.core.report().status().era()).isEqualTo(ONE);
    }
  }

  @Test
  void afterTheMoveOneNewMemberMayFail() {
    startAll();
    change(Era.ZERO, "n3", "n4", "n5");
    stop("n1", "n2", "n3");
    run(10_000);
    submit(leader(), "after");
    run(1000);
    assertThat(outcomes).singleElement().isInstanceOf(Outcome.Applied.class);
    assertThat(node("n5").machine.history()).isEqualTo(node("n4").machine.history())
        .contains("after@");
  }

  @Test
  void newMembersServeAfterARestartOfAll() {
    startAll();
    submit(leader(), "before");
    run(200);
    change(Era.ZERO, "n3", "n4", "n5");
    stop("n1", "n2");
    for (String id : List.of("n3", "n4", "n5")) {
      node(id).start(false);
    }
    run(5000);
    assertThat(leader().core.report().status().era()).isEqualTo(ONE);
    submit(leader(), "after");
    run(1000);
    assertThat(outcomes).hasSize(2).allMatch(Outcome.Applied.class::isInstance);
    assertThat(node("n4").machine.history()).contains("before@").contains("after@");
  }

  @Test
  void allInitialMembersAreReplacedOneAfterAnother() {
    startAll();
    change(Era.ZERO, "n2", "n3", "n4");
    change(ONE, "n3", "n4", "n5");
    change(new Era(2), "n1", "n4", "n5");
    assertThat(changes).hasSize(3).allMatch(ChangeOutcome.Active.class::isInstance);
    stop("n2", "n3");
    run(5000);
    submit(leader(), "after");
    run(1000);
    assertThat(outcomes).singleElement().isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void anElectionIsAProblemForOperatorsOnlyIfItLasts() {
    startAll();
    lost = ElectionMessage.class::isInstance;
    run(20_000);
    assertThat(node("n1").core.report().status().problem()).hasValueSatisfying(
        problem -> assertThat(problem).contains("no leader is known, but a quorum answers"));
    assertThat(node("n1").harness.notes()).noneMatch(note -> note.contains("a quorum answers"));
    run(20_000);
    assertThat(node("n1").harness.notes()).anyMatch(note -> note.contains("a quorum answers"));
  }

  /** Two main acceptors and an auxiliary. */
  /** At the end, no store is left that has met the first one of n3. */
  @Test
  void anEmptiedMemberHasNoVoteAlsoAfterAllOthersHaveReplacedTheirDisks() {
    startAll();
    for (int i = 1; i <= 3; i++) {
      Node emptied = new Node(NodeId.of("n" + i), 10 + i);
      nodes.put(emptied.id, emptied);
      emptied.start(true);
      run(3000);
      assertThat(emptied.core.report().votes()).as("%s votes", emptied.id).isFalse();

      change(new Era(i - 1),
          new Change.Replace(emptied.id, Seat.parse(emptied.id + "@" + emptied.id + ":1")));

      assertThat(emptied.core.report().votes()).as("%s votes after %s", emptied.id,
          changes).isTrue();
    }
  }

  @Test
  void aNodeThatLeavesWithTheLeaderLearnsTheOutcomeOfItsRequest() {
    startAll();
    strict = true;
    lost = message -> message instanceof ReconfigMessage.ReconfigurationProgress progress
        && progress.outcome().isPresent();
    request(node(leader().id.equals(NodeId.of("n1")) ? "n2" : "n1"), Era.ZERO,
        new Change.SetMembers(List.of(Seat.parse("n4@n4:1"), Seat.parse("n5@n5:1"))));
    run(7000);
    assertThat(changes).isEmpty();

    lost = message -> false;
    run(1000);

    assertThat(changes).singleElement().isInstanceOf(ChangeOutcome.Active.class);
  }

  @Test
  void aLeaderThatHasLeftStillLearnsThatItsChangeIsRecorded() {
    startAll();
    strict = true;
    lost = message -> message instanceof BroadcastMessage.NodeProgress progress
        && progress.active().equals(ONE);
    request(Era.ZERO, new Change.SetMembers(List.of(Seat.parse("n4@n4:1"), Seat.parse("n5@n5:1"))));
    run(7000);
    assertThat(changes).isEmpty();

    lost = message -> false;
    run(1000);

    assertThat(changes).singleElement().isInstanceOf(ChangeOutcome.Active.class);
  }

  private void startWithAuxiliary() {
    startAll();
    List<Seat> seats = new ArrayList<>(
        LayerHarness.members("n1", "n2").members().stream().map(Seat::of).toList());
    seats.add(Seat.of(LayerHarness.members("n3").members().get(0)).as(Role.AUXILIARY));
    change(Era.ZERO, new Change.SetWithQuorum(seats, "cheap"));
    run(10_000);
    assertThat(changes).singleElement().isInstanceOf(ChangeOutcome.Active.class);
  }

  @Test
  void anAuxiliaryInReserveIsNoReasonForAWarning() {
    startWithAuxiliary();

    assertThat(leader().core.report().status().warning()).isEmpty();
  }

  @Test
  void anAuxiliaryWithAReplacedDiskKnowsOfItsVoteAndUsesIt() {
    startWithAuxiliary();
    Node emptied = new Node(NodeId.of("n3"), 13);
    nodes.put(emptied.id, emptied);
    emptied.start(true);
    run(3000);

    change(ONE, new Change.Replace(emptied.id, Seat.parse("n3@n3:1").as(Role.AUXILIARY)));
    run(3000);
    assertThat(emptied.core.report().status().problem()).isEmpty();
    assertThat(emptied.core.report().votes()).isTrue();

    stop(leader().id.name());
    run(3000);
    submit(leader(), "after");
    run(1000);
    assertThat(outcomes).singleElement().isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void aFollowerThatHasMissedTheReportOfAReplacedAuxiliaryAsksAgain() {
    startWithAuxiliary();
    Node follower = node(leader() == node("n1") ? "n2" : "n1");
    Node emptied = new Node(NodeId.of("n3"), 13);
    nodes.put(emptied.id, emptied);
    lostOnItsWay = sent -> sent.to().equals(follower.id)
        && sent.message() instanceof BroadcastMessage.NodeProgress report
        && report.incarnation().equals(emptied.store);
    emptied.start(true);
    run(3000);
    change(ONE, new Change.Replace(emptied.id, Seat.parse("n3@n3:1").as(Role.AUXILIARY)));

    lostOnItsWay = sent -> false;
    run(2000);

    assertThat(follower.core.members().status().tolerance().orElseThrow().silent()).isEmpty();
  }

  @Test
  void theLeaderKnowsThatTheAuxiliaryAnswersWhileAMemberIsDown() {
    startWithAuxiliary();
    stop(leader().id.name());
    run(5000);

    assertThat(leader().core.report().status().problem()).isEmpty();
  }

  @Test
  void aChangeThatOnlyAnAuxiliaryCouldActivateIsNotProposed() {
    startWithAuxiliary();
    stop(leader().id.name());
    run(5000);

    change(ONE, new Change.Mode(ConsensusMode.CLASSIC));

    assertThat(leader().core.members().status().latestDecided()).isEqualTo(ONE);
    assertThat(leader().core.members().status().change().orElseThrow())
        .contains("so the new era could not become active: start");
  }

  @Test
  void anIdleLeaderCallsTheAuxiliaryToReplaceAFailedMember() {
    startWithAuxiliary();
    String other = leader().id.equals(NodeId.of("n1")) ? "n2" : "n1";
    stop(other);
    run(3000);

    change(ONE, new Change.Replace(NodeId.of(other), Seat.parse("n4@n4:1")));

    assertThat(changes).hasSize(2).allMatch(ChangeOutcome.Active.class::isInstance);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOperatorReplacesAnEraWhoseMainAcceptorHasFailed(boolean busy) {
    startWithAuxiliary();
    submit(leader(), "before");
    run(200);
    Node leader = leader();
    request(ONE, new Change.Mode(ConsensusMode.CLASSIC));
    lost = message -> message instanceof RegisterMessage.Accept;
    run(20); // the member answers, so the change is proposed
    stop(leader.id.equals(NodeId.of("n1")) ? "n2" : "n1");
    lost = message -> false;

    for (int i = 0; i < 4000; i++) {
      if (busy) {
        submit(leader, "meanwhile");
      }
      run(1);
    }

    assertThat(leader.core.report().status().era()).as("the auxiliary has no log").isEqualTo(ONE);
    assertThat(leader.core.members().status().latestDecided()).isEqualTo(ONE.next());

    change(ONE.next(), leader.id.name());

    assertThat(leader.core.report().status().era()).isEqualTo(new Era(3));
    assertThat(changes).hasSize(3).allMatch(ChangeOutcome.Active.class::isInstance);
  }

  @Test
  void aLeaderWhoseDiskHangsLeavesIfItsVoteIsNeeded() {
    startWithAuxiliary();
    commandsSucceedAfterTheDiskOfTheLeaderHangs();
  }

  @Test
  void aLeaderWhoseDiskHangsLeavesInTheClassicMode() {
    startAll();
    change(Era.ZERO, new Change.Mode(ConsensusMode.CLASSIC));
    assertThat(leader().core.report().status().configuration().mode())
        .contains(ConsensusMode.CLASSIC);
    commandsSucceedAfterTheDiskOfTheLeaderHangs();
  }

  private void commandsSucceedAfterTheDiskOfTheLeaderHangs() {
    Node former = leader();
    former.process.disk = DiskState.SLOW;
    former.harness.hang();
    run(20_000);
    Node other = node(former.id.equals(NodeId.of("n1")) ? "n2" : "n1");

    submit(other, "after");
    run(1000);

    assertThat(outcomes).singleElement().isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void aChangeDoesNotAdviseToStartMembersThatRun() {
    startWithAuxiliary();
    lost = message -> message instanceof BroadcastMessage.NodeProgress;
    request(ONE, new Change.Mode(ConsensusMode.CLASSIC));
    run(20);

    assertThat(leader().core.members().status().change().orElseThrow())
        .endsWith("waiting for the members to answer");
  }
}
