package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.effect.Snapshots;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.message.StoreCheckMessage.KnownStore;
import io.synod.api.message.StoreCheckMessage.Mark;
import io.synod.api.message.StoreCheckMessage.RequestMark;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.model.StoreMark;
import io.synod.api.model.StoreStart;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Learned;
import io.synod.api.storage.DurableRecord.RecentStarts;
import io.synod.node.store.StoreRefusedException;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes in one process, whose journals can be replaced by older copies. */
class OldCopyTest {
  private final Map<String, Node> nodes = new TreeMap<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private Configuration initial = LayerHarness.THREE;
  private Predicate<Message> delivered = message -> true;

  private final class Node {
    private final NodeId id;
    private final Incarnation store;
    private List<DurableRecord> journal = new ArrayList<>();
    private FakeSnapshots snapshots = new FakeSnapshots();
    private LayerHarness harness;
    private int starts;
    private NodeCore core;

    Node(String id, int number) {
      this.id = NodeId.of(id);
      this.store = new Incarnation(100L + number);
    }

    void start() {
      harness = new LayerHarness(id, store);
      core = RealLayers.core(context(), true, new ListMachine(), snapshots);
      boolean fresh = journal.isEmpty();
      List.copyOf(journal).forEach(core::recover);
      core.start(fresh);
    }

    /** As in production, each start uses other random numbers. */
    private NodeContext context() {
      NodeContext c = harness.context(initial, Settings.DEFAULTS);
      return new NodeContext(
          c.self(), c.incarnation(), c.initialConfiguration(), c.effects(), c.clock(), c.timers(),
          new Random(starts++), c.log(), c.settings());
    }

    boolean up() {
      return core != null;
    }
  }

  @BeforeEach
  void startAll() {
    for (int i = 1; i <= 3; i++) {
      nodes.put("n" + i, new Node("n" + i, i));
    }
    nodes.values().forEach(Node::start);
    run(2000);
  }

  /** Runs turns of all loops: advances the time, forces records, delivers messages. */
  private void run(int millis) {
    for (int i = 0; i < millis; i++) {
      nodes.values().stream().filter(Node::up).forEach(this::turn);
    }
  }

  private void turn(Node node) {
    node.harness.advance(1);
    node.core.endOfTurn();
    node.journal.addAll(node.harness.takePersisted());
    node.harness.forced();
    for (LayerHarness.Sent sent : node.harness.takeSent()) {
      Node to = nodes.get(sent.to().name());
      if (to == null && sent.message() instanceof AnnounceStore announced) {
        node.core.onMessage(
            sent.to(), new KnownStore(announced.incarnation(), announced.incarnation()));
      } else if (to != null && to.up() && delivered.test(sent.message())) {
        to.core.onMessage(node.id, sent.message());
      }
    }
  }

  private void stop(String... ids) {
    for (String id : ids) {
      nodes.get(id).core = null;
    }
  }

  private void restart(String... ids) {
    stop(ids);
    for (String id : ids) {
      nodes.get(id).start();
    }
  }

  private List<DurableRecord> copy(String id) {
    return new ArrayList<>(nodes.get(id).journal);
  }

  private <T> T last(Class<T> kind, String id) {
    return copy(id).stream().filter(kind::isInstance).map(kind::cast)
        .reduce((a, b) -> b).orElseThrow();
  }

  private boolean accepts(String id) {
    outcomes.clear();
    nodes.get(id).core.machine().submit(bytes("x"), outcomes::add);
    run(3000);
    return outcomes.stream().anyMatch(Outcome.Applied.class::isInstance);
  }

  private void assertRefused(String id) {
    assertThatThrownBy(() -> run(3000)).isInstanceOf(StoreRefusedException.class)
        .hasMessageContaining("data directory of " + id + " was rolled back")
        .hasMessageContaining("synod.storage.new-incarnation = true")
        .hasMessageContaining("members replace " + id + " " + id + "@" + id + ":1");
  }

  @Test
  void aCopyFromBeforeTheLastStartIsRefused() {
    List<DurableRecord> copy = copy("n1");
    restart("n1");
    run(2000);
    stop("n1", "n2");
    nodes.get("n1").journal = copy;
    restart("n1");
    assertRefused("n1");
  }

  @Test
  void aCopyFromBeforeTheLastVoteIsRefused() {
    List<DurableRecord> copy = copy("n2");
    stop("n3");
    assertThat(accepts("n1")).isTrue();
    nodes.get("n2").journal = copy;
    restart("n2");
    assertRefused("n2");
  }

  @Test
  void anOldCopyWithoutAVoteStopsWhenAPeerRecognisesIt() {
    List<DurableRecord> copy = copy("n1");
    stop("n3");
    restart("n1");
    run(3000);
    stop("n1", "n2");
    nodes.get("n1").journal = copy;
    delivered = message -> !(message instanceof RegisterMessage);
    restart("n1", "n3");
    run(3000);
    assertThat(nodes.get("n1").core.report().status().voting()).isTrue();
    restart("n2");
    assertRefused("n1");
  }

  @Test
  void anUnrequestedReportDoesNotMakeAStoreAnOldCopy() {
    restart("n1");
    StoreMark later = new StoreMark(new StoreStart(9, 9), Ballot.BOTTOM, InstanceId.NONE);
    nodes.get("n1").core.onMessage(NodeId.of("n2"), new Mark(0, later));
    run(3000);
    assertThat(nodes.get("n1").core.report().status().voting()).isTrue();
  }

  /** A peer may hear an answer before it has recorded the start of the node. */
  @Test
  void answersSinceTheStartDoNotMakeAStoreAnOldCopy() {
    StoreStart before = last(RecentStarts.class, "n1").starts().get(0);
    stop("n1");
    assertThat(accepts("n2")).isTrue();
    AtomicLong question = new AtomicLong();
    delivered = message -> {
      if (message instanceof RequestMark asked) {
        question.set(asked.question());
      }
      return !(message instanceof RegisterMessage);
    };
    restart("n1");
    run(3000);
    InstanceId learned = last(Learned.class, "n1").first();
    nodes.get("n1").core.onMessage(NodeId.of("n2"), new Mark(
        question.get(), new StoreMark(before, Ballot.BOTTOM, learned)));
    run(100);
    assertThat(nodes.get("n1").core.report().status().voting()).isTrue();
  }

  @Test
  void anOldCopyIsRefusedAgainWithoutItsPeers() {
    aCopyFromBeforeTheLastVoteIsRefused();
    nodes.get("n2").journal.addAll(nodes.get("n2").harness.takePersisted());
    stop("n1");
    assertThatThrownBy(() -> restart("n2")).isInstanceOf(StoreRefusedException.class);
  }

  @Test
  void peersRecogniseAnOldCopyAfterTheirCheckpoint() {
    List<DurableRecord> copy = copy("n1");
    restart("n1");
    run(2000);
    stop("n2");
    Node knows = nodes.get("n3");
    assertThat(knows.core.snapshot(Snapshots.Writing.NOBODY)).isTrue();
    knows.snapshots.written();
    run(10);
    int last = 0;
    for (int i = 0; i < knows.journal.size(); i++) {
      last = knows.journal.get(i) instanceof DurableRecord.Checkpoint ? i : last;
    }
    assertThat(last).isPositive();
    knows.journal.subList(0, last).clear();
    nodes.get("n1").journal = copy;
    restart("n1", "n3");
    assertRefused("n1");
  }

  @Test
  void aNodeThatRestartsAgainAndAgainVotesEachTime() {
    for (int i = 0; i < 20; i++) {
      restart("n2");
      run(i * 7); // also before it has heard of anybody
    }
    stop("n3");
    assertThat(accepts("n2")).isTrue();
  }

  @Test
  void twoOfThreeNodesServeAfterARestartOfAll() {
    accepts("n1");
    stop("n1", "n2", "n3");
    restart("n2", "n3");
    run(3000);
    assertThat(accepts("n3")).isTrue();
  }

  @Test
  void aRestartedNodeWithoutAQuorumDoesNotVote() {
    stop("n1", "n2", "n3");
    restart("n2");
    run(3000);
    assertThat(nodes.get("n2").core.report().status().voting()).isFalse();
  }

  /** Only n2 has a write; n1 gets an older copy of its store and continues with n3. */
  private void loseAWriteThatOnlyN2Has() {
    List<DurableRecord> copy = copy("n1");
    stop("n3");
    assertThat(accepts("n2")).isTrue();
    stop("n1", "n2");
    nodes.get("n1").journal = copy;
    restart("n1", "n3");
    run(3000);
    assertThat(accepts("n3")).as("nobody who knows is up").isTrue();
  }

  @Test
  void aReplicaWhoseLogDiffersFromAQuorumStops() {
    loseAWriteThatOnlyN2Has();
    restart("n2");
    assertThatThrownBy(() -> run(3000)).isInstanceOf(StoreRefusedException.class)
        .hasMessageContaining("the log of n2 differs from that of a quorum")
        .hasMessageContaining("may have the only copy");
    stop("n2");
    assertThat(accepts("n1")).isTrue();
  }

  @Test
  void withoutAQuorumOfEqualLogsNoNodeServes() {
    loseAWriteThatOnlyN2Has();
    stop("n1");
    run(2000); // until n3 does not count on it any more
    restart("n2");
    run(3000);
    assertThat(accepts("n2")).isFalse();
    assertThat(accepts("n3")).isFalse();
    assertThat(nodes.get("n3").harness.notes())
        .anyMatch(n -> n.contains("no quorum has the same log"));
    assertThat(nodes.get("n2").core.report().status().problem().orElseThrow())
        .contains("differs from those of [n3]", "no quorum has the same log");
    nodes.get("n1").start();
    assertThatThrownBy(() -> run(3000)).hasMessageContaining("the log of n2 differs");
    stop("n2");
    run(2000);
    assertThat(accepts("n3")).isTrue();
  }

  /** The later era may be that of a copy of the cluster. */
  @Test
  void aLaterEraStopsNoReplicaWhoseQuorumMayReturn() {
    loseAWriteThatOnlyN2Has();
    stop("n1");
    run(2000);
    restart("n2");
    run(3000);
    NodeId n3 = NodeId.of("n3");
    Configuration alone = new Configuration(List.of(initial.member(n3).orElseThrow()), "majority");
    nodes.get("n2").core.onMessage(n3, new ConfigurationActive(new Era(1), alone));
    run(3000);
    assertThat(nodes.get("n2").core.report().status().problem().orElseThrow())
        .contains("no quorum has the same log");
  }

  /** These passive acceptors keep no marks, so no quorum of peers could answer. */
  @Test
  void besideManyPassiveAcceptorsAMajorityOfTheProcessesIsEnough() {
    List<Member> members = new ArrayList<>(LayerHarness.THREE.members());
    for (int i = 1; i <= 4; i++) {
      members.add(new Member(NodeId.of("d" + i), Incarnation.FIRST_STORE,
          URI.create("disk:///d" + i), Role.PASSIVE));
    }
    initial = new Configuration(members, "majority");
    nodes.clear();
    startAll();
    restart("n1");
    run(5000);
    assertThat(nodes.get("n1").core.report().status().voting()).isTrue();
  }
}
