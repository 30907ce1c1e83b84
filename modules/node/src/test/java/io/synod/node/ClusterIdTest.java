package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.format.Feature;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.message.StoreCheckMessage.RecordStart;
import io.synod.api.message.StoreCheckMessage.SettingsEqual;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.storage.DurableRecord;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.node.peers.PeerNetwork;
import io.synod.node.store.StoreRefusedException;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.reconfig.rules.Suspension;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole nodes without threads, which get the stores of other clusters, or empty ones. */
class ClusterIdTest {
  private static final Settings NO_BOOTSTRAP =
      Settings.DEFAULTS.with(ChangeSettings.BOOTSTRAP, false);

  private final Random random = new Random(1);
  private final Map<String, Node> running = new TreeMap<>();
  private Configuration founders = LayerHarness.THREE;
  /** With 3, the nodes take each other for an earlier release, and so decide no id. */
  private int format = Feature.HIGHEST_LEVEL;
  private BiPredicate<NodeId, LayerHarness.Sent> lost = (from, sent) -> false;

  private final class Node implements PeerNetwork {
    private final NodeId id;
    private final Incarnation store;
    private final List<DurableRecord> journal = new ArrayList<>();
    private final FakeSnapshots snapshots = new FakeSnapshots();
    private Set<NodeId> refusedBy = Set.of();
    private JournaledLog decisions = JournaledLog.NONE;
    private LayerHarness harness;
    private ListMachine machine;
    private NodeCore core;

    Node(String name) {
      id = NodeId.of(name);
      store = Incarnation.random(random);
    }

    /** With a copy of the directory of that node, which has no snapshot. */
    Node(Node original) {
      id = original.id;
      store = original.store;
      journal.addAll(original.journal);
    }

    Node start(Settings settings) {
      harness = new LayerHarness(id, store);
      harness.advance(random.nextInt(1_000)); // so that two clusters have different logs
      machine = new ListMachine();
      NodeContext c = harness.context(founders, settings);
      NodeContext context = new NodeContext(id, store, founders, c.effects(), c.clock(), c.timers(),
          new Random(random.nextLong()), c.log(), c.settings());
      core = new NodeCore(RealLayers.layers(context, true, machine, snapshots),
          Surroundings.none().with(this).with(decisions));
      journal.forEach(core::recover);
      core.start(journal.isEmpty());
      running.put(id.name(), this);
      return this;
    }

    Node start() {
      return start(Settings.DEFAULTS);
    }

    @Override
    public Duration timeToBeCalled() {
      return Duration.ofMillis(300);
    }

    @Override
    public Optional<NameClash> nameClash(NodeId peer) {
      return Optional.of(NameClash.OWN_NAME).filter(clash -> refusedBy.contains(peer));
    }

    NodeStatus status() {
      return core.report().status();
    }

    ClusterId cluster() {
      return core.report().cluster();
    }

    Outcome submit() {
      List<Outcome> outcomes = new ArrayList<>();
      core.machine().submit(bytes("x"), outcomes::add);
      while (outcomes.isEmpty()) {
        run(10);
      }
      return outcomes.get(0);
    }

    void turn() {
      harness.advance(2);
      core.endOfTurn();
      journal.addAll(harness.takePersisted());
      harness.forced();
      for (LayerHarness.Sent sent : harness.takeSent()) {
        Node to = running.get(sent.to().name());
        Message message = sent.message() instanceof LogFormat told
            ? new LogFormat(format, told.asks()) : sent.message();
        if (to != null && !lost.test(id, sent)) {
          to.core.onMessage(
              id, Labeled.receivedBy(to.cluster(), Labeled.sentBy(cluster(), message)));
        }
      }
    }
  }

  private void run(int millis) {
    for (int i = 0; i < millis; i += 2) {
      running.values().forEach(Node::turn);
    }
  }

  private Node node(String name) {
    return running.get(name);
  }

  private void found(int commands) {
    running.clear();
    founders.ids().forEach(id -> new Node(id.name()).start());
    run(2_000);
    for (int i = 0; i < commands; i++) {
      assertThat(node("n1").submit()).isInstanceOf(Outcome.Applied.class);
    }
    run(300);
  }

  private void foundWith(int nodes) {
    founders = LayerHarness.THREE.members(LayerHarness.THREE.members().subList(0, nodes));
    found(1);
  }

  private ChangeOutcome add(Node node) {
    return change(new Change.Add(Seat.of(node.id, new PeerAddress(node.id.name(), 1))));
  }

  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  private ChangeOutcome change(Change change) {
    List<ChangeOutcome> outcomes = new ArrayList<>();
    node("n1").core.members().client().change(Optional.empty(), change,
        new ReconfigurationClient.Listener() {
          @Override
          public void doing(String what) {}

          @Override
          public void done(ChangeOutcome outcome) {
            outcomes.add(outcome);
          }
        });
    while (outcomes.isEmpty()) {
      run(100);
    }
    return outcomes.get(0);
  }

  private void grow(String... names) {
    for (String name : names) {
      assertThat(add(new Node(name).start(NO_BOOTSTRAP)))
          .isNotInstanceOf(ChangeOutcome.Refused.class);
    }
  }

  private void assertOneId() {
    assertThat(running.values().stream().map(Node::cluster).distinct())
        .singleElement().matches(ClusterId::isKnown);
  }

  @Test
  void eachClusterHasAnIdOfItsOwn() {
    found(0);
    ClusterId first = node("n1").cluster();
    found(0);
    assertOneId();
    assertThat(node("n1").cluster()).isNotEqualTo(first);
  }

  @Test
  void twoClustersDoNotRecognizeEachOtherByTheirSuspendedMembers() {
    List<Member> members = new ArrayList<>(founders.members());
    members.add(Suspension.suspend(founders, Member.initial("n4", "n4:1")));
    founders = founders.members(members);
    format = 3;
    found(1);
    Message ofStranger =
        Labeled.sentBy(new ClusterId(7), new ConfigurationActive(Era.ZERO.next(), founders));

    node("n1").core.onMessage(NodeId.of("n2"), Labeled.receivedBy(ClusterId.NONE, ofStranger));

    assertThat(node("n1").cluster()).isEqualTo(ClusterId.NONE);
  }

  @Test
  void anExistingClusterAdoptsAnIdWhenAllMembersCanReadIt() {
    format = 3;
    found(1);
    grow("n4", "n5");
    assertThat(node("n1").cluster()).isEqualTo(ClusterId.NONE);
    format = 4;
    run(2_000);
    assertOneId();
  }

  @Test
  void anAuxiliaryWithoutAnIdStillKnowsItsLeaderAfterARestart() {
    format = 3;
    List<Member> members = new ArrayList<>(founders.members());
    NodeId auxiliary = NodeId.of("n4");
    Member fourth = Member.initial("n4", "n4:1");
    members.add(new Member(auxiliary, fourth.incarnation(), fourth.acceptor(), Role.AUXILIARY));
    founders = new Configuration(members, "cheap");
    lost = (from, sent) -> from.equals(LayerHarness.N1) && sent.to().equals(auxiliary)
        && (sent.message() instanceof SettingsEqual || sent.message() instanceof RecordStart);
    found(1);

    lost = (from, sent) -> false;
    node("n4").start();
    format = 4;
    run(5_000);

    assertOneId();
  }

  @Test
  void aMemberThatHasMissedTheIdIsRecognized() {
    format = 3;
    found(1);
    Node late = running.remove("n3");
    format = 4;
    node("n1").core.onMessage(late.id, new LogFormat(4, false));
    run(2_000);
    assertOneId();
    late.start();
    assertThat(late.cluster()).isEqualTo(ClusterId.NONE);
    assertThat(late.submit()).isInstanceOf(Outcome.Applied.class);
    assertOneId();
  }

  @ParameterizedTest
  @CsvSource({"4, 4", "3, 4", "4, 3", "3, 3"})
  void theDirectoryOfAnotherClusterChangesNothing(int itsFormat, int ownFormat) {
    format = itsFormat;
    found(20);
    grow("n4");
    Node stranger = node("n3");
    format = ownFormat;
    found(1);

    stranger.start();
    run(5_000);

    assertThat(node("n2").submit()).isInstanceOf(Outcome.Applied.class);
    assertThat(node("n2").machine.applied()).isEqualTo(2);
    assertThat(node("n2").status().era()).isEqualTo(Era.ZERO);
    assertThat(node("n2").status().problem()).isEmpty();
    assertThat(node("n2").status().warning().orElseThrow()).contains("n3", "another cluster");
    assertThat(stranger.machine.applied()).isEqualTo(20);
    assertThat(stranger.status().problem().orElseThrow()).contains("another cluster");
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void aNodeOfAnotherClusterIsNotAdded(int bothFormats) {
    format = bothFormats;
    found(1);
    grow("n4");
    Node stranger = node("n4");
    found(1);

    assertThat(add(stranger.start())).isInstanceOf(ChangeOutcome.Refused.class)
        .asString().contains("another cluster");
    assertThat(node("n1").status().era()).isEqualTo(Era.ZERO);
    grow("n4");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void emptiedFoundersStopWhenTheirClusterCalls(int nodes) {
    foundWith(nodes);
    grow("n3", "n4", "n5");
    founders.ids().forEach(id -> new Node(id.name()).start());

    assertThatThrownBy(() -> run(2_000)).isInstanceOf(StoreRefusedException.class)
        .hasMessageContaining("its cluster exists already");
  }

  @Test
  void emptiedFoundersDoNotConfirmEachOther() {
    found(1);
    grow("n4");
    founders.ids().forEach(id -> new Node(id.name()).start());
    run(3_000);

    assertThat(founders.ids()).noneMatch(id -> node(id.name()).status().voting());
  }

  @Test
  void aSecondClusterOfOneNodeServesNothingOnceItHasMetTheFirst() {
    foundWith(1);
    grow("n2", "n3");
    List<Node> others = List.of(node("n2"), node("n3"));
    found(1);
    others.forEach(Node::start);
    run(3_000);
    assertThat(node("n2").submit()).isInstanceOf(Outcome.Applied.class);
    running.values().removeAll(others);
    run(10_000);

    assertThat(node("n1").status().problem().orElseThrow()).contains("second cluster");
    assertThat(node("n1").status().leading()).isFalse();
    assertThat(node("n1").submit()).isInstanceOf(Outcome.Rejected.class);
    List<ReadOutcome> reads = new ArrayList<>();
    node("n1").core.machine().read(ReadMode.STALE, InstanceId.NONE, bytes("x"), reads::add);
    assertThat(reads).singleElement().isInstanceOf(ReadOutcome.Unavailable.class);
    assertThat(node("n1").start().submit()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void aNodeThatStillReadsItsJournalIsNotTakenForEmptyByAClusterWithoutAnId() {
    format = 3;
    foundWith(2);
    grow("n3");
    Node slow = node("n3");
    found(1);
    slow.snapshots.logSpace(1, Long.MAX_VALUE); // so that the replay leaves all in the journal
    slow.decisions = new JournaledLog() {
      @Override
      public boolean has(InstanceId instance) {
        return true;
      }

      @Override
      public void read(InstanceId from, InstanceId upTo, int bytes, Consumer<List<Value>> then) {}
    };
    slow.start();
    run(2_000);

    assertThat(node("n1").journal).noneMatch(
        record -> record instanceof DurableRecord.PeerStore met && met.node().equals(slow.id));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSingleNodeThatIsNoEmptiedFounderOnlyWarnsOfItsCallers(boolean bootstrap) {
    foundWith(bootstrap ? 3 : 1);
    grow(bootstrap ? new String[0] : new String[] {"n2", "n3"});
    List<Node> callers = List.of(node("n2"), node("n3"));
    foundWith(1);
    node("n1").start(bootstrap ? Settings.DEFAULTS : NO_BOOTSTRAP);
    callers.forEach(Node::start);
    run(5_000);

    assertThat(node("n1").submit()).isInstanceOf(Outcome.Applied.class);
    assertThat(node("n1").status().warning().orElseThrow()).contains("another cluster");
  }

  @Test
  void aNodeThatWasLeftAloneRestartsWhileStrangersCall() {
    foundWith(1);
    grow("n2", "n3");
    List<Node> callers = List.of(node("n2"), node("n3"));
    foundWith(2);
    change(new Change.Remove(NodeId.of("n2")));
    callers.forEach(Node::start);
    run(2_000);
    node("n1").start(NO_BOOTSTRAP);
    run(5_000);

    assertThat(node("n1").submit()).isInstanceOf(Outcome.Applied.class);
  }

  @ParameterizedTest
  @CsvSource({"1, n7", "3, n7", "3, n3"})
  void anIdleClusterIgnoresTheEraOfItsCopy(int nodes, String caller) {
    foundWith(nodes);
    Map<String, Node> originals = new TreeMap<>(running);
    originals.values().forEach(node -> new Node(node).start());
    run(3_000);
    grow("n7", "n8");
    originals.put(caller, node(caller));
    running.clear();
    running.putAll(originals);
    run(8_000);

    assertThat(node("n1").status().era()).isEqualTo(Era.ZERO);
    assertThat(node("n1").status().warning().orElseThrow()).contains(caller, "a copy");
    assertThat(node("n1").submit()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void theRefusalOfAFailedPeerDoesNotOutlastTheWelcomeOfAnother() {
    found(1);
    Node restarted = node("n1");
    Node other = node("n2");
    running.clear();
    restarted.refusedBy = Set.of(LayerHarness.N3);
    restarted.start();
    run(2_000);
    assertThat(restarted.status().problem().orElseThrow()).contains("another process named n1");

    restarted.refusedBy = Set.of();
    other.start();
    run(3_000);

    assertThat(restarted.submit()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void theKeyForbidsFoundingOnly() {
    foundWith(1);
    assertThat(node("n1").start(NO_BOOTSTRAP).submit()).isInstanceOf(Outcome.Applied.class);

    Node emptied = new Node("n1").start(NO_BOOTSTRAP);
    assertThat(emptied.submit()).isInstanceOf(Outcome.Rejected.class);
    assertThat(emptied.status().problem().orElseThrow()).contains("synod.bootstrap = false");
    assertThat(emptied.start().submit()).isInstanceOf(Outcome.Applied.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2", "n4", "n5"})
  void anEmptyNodeDoesNotConnectTwoClusters(String emptied) {
    format = 3;
    found(20);
    grow("n4", "n5", "n7", "n8");
    Node stranger = node("n3");
    format = 4;
    found(1);
    grow("n4", "n5");
    Era era = node("n1").status().era();
    stranger.start();
    run(2_000);

    new Node(emptied).start(NO_BOOTSTRAP.with(ReplicationSettings.NEW_INCARNATION, true));
    run(4_000);

    assertThat(stranger.cluster()).isEqualTo(ClusterId.NONE);
    assertThat(node("n1").status().era()).isEqualTo(era);
    assertThat(node("n1").submit()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void anEmptiedAcceptorStopsWhenAnInitialLearnerCalls() {
    Member second = founders.members().get(1);
    founders = founders.members(List.of(founders.members().get(0),
        new Member(second.id(), second.incarnation(), second.acceptor(), Role.LEARNER)));
    found(1);
    new Node("n1").start();

    assertThatThrownBy(() -> run(2_000)).hasMessageContaining("its cluster exists already");
  }

  @Test
  void aSecondClusterOfTwoNodesWarns() {
    foundWith(2);
    grow("n3");
    Node survivor = node("n3");
    found(1);
    survivor.start();
    run(2_000);

    assertThat(node("n1").status().warning().orElseThrow()).contains("second cluster", "n3");
    assertThat(node("n1").status().problem()).isEmpty();
  }

  @Test
  void aNodeWhoseFileNamesItAsAFounderCanBeAdded() {
    foundWith(1);
    grow("n3");
    founders = founders.members(LayerHarness.THREE.members().subList(0, 2));
    grow("n2");

    assertThat(node("n2").submit()).isInstanceOf(Outcome.Applied.class);
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 0", "30, 0, 0", "1, 3010, 0", "1, 3010, 100", "30, 2990, 0"})
  void theEraOfACopiedClusterDoesNotReachTheOriginal(
      int commandsOfTheOriginal, int millisAlone, int millisLater) {
    found(1);
    List<Node> originals = running.values().stream().map(Node::new).toList();
    grow("n7", "n8");
    Node copy = node("n3");
    running.clear();
    originals.subList(0, 2).forEach(Node::start);
    run(3_000);
    for (int i = 0; i < commandsOfTheOriginal; i++) {
      node("n1").submit();
    }

    run(millisLater);
    Map<String, Node> others = new TreeMap<>(running);
    running.clear();
    copy.start();
    run(millisAlone);
    running.putAll(others);
    run(5_000);
    running.remove("n3");

    assertThat(copy.status().problem().orElseThrow()).contains("the log of this node differs");
    assertThat(running.values()).allMatch(node -> node.status().era().equals(Era.ZERO));
    assertThat(node("n1").submit()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void anEmptiedFounderThatHasTakenTheIdFoundsNothing() {
    foundWith(1);
    grow("n2", "n3");
    Node caller = node("n2");
    running.clear();
    Node emptied = new Node("n1").start();

    emptied.core.onMessage(caller.id, new Labeled(caller.cluster(), new LogFormat(format, false)));
    run(2_000);

    assertThat(emptied.status().voting()).isFalse();
    assertThat(emptied.status().problem().orElseThrow()).contains("its cluster exists already");
  }
}
