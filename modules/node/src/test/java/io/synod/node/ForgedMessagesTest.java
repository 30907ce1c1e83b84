package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.synod.api.membership.DiskState;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.message.ElectionMessage.Alive;
import io.synod.api.message.ElectionMessage.Recovered;
import io.synod.api.message.ElectionMessage.RequestLease;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ChangeSignal;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.ReconfigMessage.Notice;
import io.synod.api.message.ReconfigMessage.ReconfigurationProgress;
import io.synod.api.message.ReconfigMessage.RequestReconfiguration;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.ConfirmLeadership;
import io.synod.api.message.RegisterMessage.LeadershipConfirmed;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.message.ReplicationMessage.ForwardRefused;
import io.synod.api.message.ReplicationMessage.LeaseReadIndex;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.message.ReplicationMessage.ReadIndexReply;
import io.synod.api.message.ReplicationMessage.RequestTime;
import io.synod.api.message.ReplicationMessage.TimeReply;
import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.message.StoreCheckMessage.CompareSettings;
import io.synod.api.message.StoreCheckMessage.KnownStore;
import io.synod.api.message.StoreCheckMessage.LogDiffers;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.message.StoreCheckMessage.Mark;
import io.synod.api.message.StoreCheckMessage.RecordStart;
import io.synod.api.message.StoreCheckMessage.RequestMark;
import io.synod.api.message.StoreCheckMessage.StartRecorded;
import io.synod.api.message.StoreCheckMessage.StoreLost;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Role;
import io.synod.api.model.StoreMark;
import io.synod.api.model.StoreStart;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.DurableRecord;
import io.synod.replication.log.LogEntry;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Another process sends one message in the name of a member. Wrong values in the 1c of a leader are
 * left out, because no check can find them.
 */
class ForgedMessagesTest {
  private static final long HUGE = 1L << 61;
  private static final int SEEDS = 1;
  private static final int KINDS = 48;

  private final Map<NodeId, LayerHarness> kits = new TreeMap<>();
  private final Map<NodeId, NodeCore> cores = new TreeMap<>();
  private final Map<NodeId, List<DurableRecord>> journals = new TreeMap<>();
  private final Map<NodeId, FakeSnapshots> snapshots = new TreeMap<>();
  private Random random;

  private void start() {
    for (NodeId id : LayerHarness.THREE.ids()) {
      journals.put(id, new ArrayList<>());
      snapshots.put(id, new FakeSnapshots());
    }
    restart();
    run(600);
    cores.get(LayerHarness.N1).machine().submit(bytes("a"), outcome -> { });
    run(50);
    assertThat(cores.get(LayerHarness.N1).report().status().leading()).isTrue();
  }

  /** All nodes start with what is on their disks. */
  private void restart() {
    journals.forEach((id, journal) -> {
      LayerHarness harness = new LayerHarness(id, store(id));
      kits.put(id, harness);
      NodeContext c = harness.context(Settings.DEFAULTS);
      NodeContext context =
          new NodeContext(c.self(), c.incarnation(), c.initialConfiguration(), c.effects(),
          c.clock(), c.timers(), new Random(random.nextLong()), c.log(), c.settings());
      NodeCore core = RealLayers.core(context, true, new ListMachine(), snapshots.get(id));
      journal.forEach(core::recover);
      cores.put(id, core);
    });
    journals.forEach((id, journal) -> cores.get(id).start(journal.isEmpty()));
  }

  private void run(int millis) {
    for (int i = 0; i < millis; i++) {
      kits.forEach((id, harness) -> {
        harness.advance(1);
        cores.get(id).endOfTurn();
        journals.get(id).addAll(harness.takePersisted());
        harness.forced();
        for (LayerHarness.Sent sent : harness.takeSent()) {
          if (cores.containsKey(sent.to())) {
            cores.get(sent.to()).onMessage(id, sent.message());
          }
        }
      });
    }
  }

  @Tag("slow")
  @Test
  void noMessageStopsANodeOrTheService() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      random = new Random(seed);
      for (int kind = 0; kind < KINDS; kind++) {
        start();
        NodeId to = node();
        NodeId from = other(to);
        Message forged = message(kind, from);
        List<Outcome> outcomes = new ArrayList<>();
        assertThatCode(() -> {
          cores.get(to).onMessage(from, forged);
          run(2000);
          submitEverywhere(outcomes);
          restart();
          run(2000);
          submitEverywhere(outcomes);
        }).as("seed %s: %s to %s: %s", seed, from, to, forged).doesNotThrowAnyException();
        assertThat(outcomes).as("seed %s: %s to %s: %s", seed, from, to, forged)
            .hasSize(6).allMatch(Outcome.Applied.class::isInstance);
      }
    }
  }

  @Test
  void aRelayedProposalCountsOnlyBetweenTheAcceptorsOfItsBallot() {
    random = new Random(1);
    start();
    NodeId n2 = LayerHarness.N2;
    NodeId n3 = LayerHarness.N3;
    NodeStatus status = cores.get(n2).report().status();
    Accept accept = new Accept(
        status.promised(), status.decided().next(), List.of(Value.SKIP), InstanceId.NONE);

    assertThat(votesFor(NodeId.of("x"), accept)).as("from no member").isFalse();
    assertThat(votesFor(n3, accept, NodeId.of("x"))).as("on to no member").isFalse();
    assertThat(votesFor(n3, accept, n3, n2)).as("in a circle").isFalse();
    assertThat(votesFor(n3, accept)).as("although n2 lacks the key").isTrue();
  }

  private boolean votesFor(NodeId from, Accept accept, NodeId... onward) {
    NodeCore n2 = cores.get(LayerHarness.N2);
    n2.onMessage(
        from, new Labeled(n2.report().cluster(), new RelayedAccept(accept, List.of(onward))));
    return kits.get(LayerHarness.N2).takePersisted().stream()
        .anyMatch(DurableRecord.Voted.class::isInstance);
  }

  private void submitEverywhere(List<Outcome> outcomes) {
    cores.values().forEach(core -> core.machine().submit(bytes("b"), outcomes::add));
    run(3000);
  }

  private NodeId other(NodeId than) {
    NodeId node = node();
    return node.equals(than) ? other(than) : node;
  }

  private NodeId node() {
    return LayerHarness.THREE.ids().get(random.nextInt(3));
  }

  private Message message(int kind, NodeId from) {
    return switch (kind) {
      case 0 -> new Forward(List.of(new byte[] {99}));
      case 1 -> new Forward(List.of(new byte[0]));
      case 2 -> new Forward(List.of(LogEntry.command(number(), number(), number(), new byte[3])));
      case 3 -> new ForwardRefused(Optional.of(from), random.nextBoolean());
      case 4 -> new ReadIndex(number());
      case 5 -> new LeaseReadIndex(number());
      case 6 -> new ReadIndexReply(number(), at());
      case 7 -> new Alive(Map.of(node(), number(), NodeId.of("x"), 3L), Optional.of(node()));
      case 8 -> new Recovered(Map.of(node(), number()));
      case 9 -> new RequestLease(number(), number(), true);
      case 10 -> new Decided(ballot(from), at());
      case 11 -> new NodeProgress(at(), at(), new Incarnation(number()), new Era(number()));
      case 12 -> new FetchDecisions(at(), random.nextInt(2));
      case 13 -> new Decisions(ballot(from), at(), values(), at());
      case 14 -> new SnapshotOffer(ballot(from), at(), number());
      case 15 -> new FetchSnapshotChunk(at(), number(), random.nextInt(2));
      case 16 -> new SnapshotChunk(at(), number(), number(), new byte[random.nextInt(3)]);
      case 17 -> new ConfigurationActive(new Era(number()), configuration());
      case 18 -> new RequestReconfiguration(number(), new Era(number()), configuration());
      case 19 -> new ReconfigurationProgress(number(), "", Optional.empty());
      case 20 -> new Prepare(ballot(from), new Era(number()), at());
      case 21 -> new Promise(ballot(from), new Incarnation(number()), true, at(), at(),
          new Era(number()), new Era(number()), Map.of(new Era(number()), configuration()),
          List.of(new Vote(at(), ballot(from), value())));
      case 22 -> new StartBallot(new Phase1c(
          ballot(from), new Era(number()), configuration(), at(), List.of()), true);
      case 23 -> new BallotStarted(ballot(from), store(from), at());
      case 24 -> new Accept(ballot(from), at(), values(), at());
      case 25 -> new Accepted(ballot(from), store(from), at());
      case 26 -> new ConfirmLeadership(ballot(from), number());
      case 27 -> new LeadershipConfirmed(ballot(from), store(from), number());
      case 28 -> new RequestReadLease(ballot(from), number(), number());
      case 29 -> new ReadLeaseGranted(ballot(from), store(from), number());
      case 30 -> new Nack(ballot(from), store(from), ballot(from));
      case 31 -> new AnnounceStore(new Incarnation(number()));
      case 32 -> new KnownStore(store(from), new Incarnation(number()));
      case 33 -> new StoreLost(new Incarnation(number()));
      case 34 -> new StartBallot(new Phase1c(
          ballot(from), Era.ZERO, LayerHarness.THREE, at(), List.of()), false);
      case 35 -> new Accept(leading(), at(), values(), at());
      default -> later(kind, from);
    };
  }

  private Message later(int kind, NodeId from) {
    StoreStart start = new StoreStart(number(), number());
    StoreMark mark = new StoreMark(start, ballot(from), at());
    return switch (kind) {
      case 36 -> new RequestTime(number());
      case 37 -> new TimeReply(number(), number(), number(), number(), number());
      case 38 -> new ChangeSignal(number(), ChangeSignal.Signal.values()[random.nextInt(2)]);
      case 39 -> new Notice(random.nextBoolean(),
          DiskState.values()[random.nextInt(DiskState.values().length)], List.of());
      case 40 -> new CompareSettings(new TreeMap<>(Map.of("synod.x", "y")));
      case 41 -> new LogState(store(from), start, new LogPoint(at(), number()), true);
      case 42 -> new LogDiffers(new LogPoint(at(), number()), LayerHarness.THREE.ids());
      case 43 -> new RequestMark(store(from), number());
      case 44 -> new Mark(number(), mark);
      case 45 -> new RecordStart(store(from), start, start);
      case 46 -> new StartRecorded(store(node()), start);
      default -> new LogFormat(random.nextInt(3), true);
    };
  }

  private Ballot leading() {
    return cores.get(LayerHarness.N1).report().status().promised();
  }

  private Ballot ballot(NodeId from) {
    return switch (random.nextInt(4)) {
      case 0 -> leading();
      case 1 -> new Ballot(leading().n() + 1, from, 0);
      case 2 -> new Ballot(Ballot.MAX_N, from, Integer.MAX_VALUE);
      default -> new Ballot(leading().n() + 1000, node(), 3);
    };
  }

  private static Incarnation store(NodeId id) {
    return new Incarnation(100L + id.name().charAt(1));
  }

  private long number() {
    return switch (random.nextInt(4)) {
      case 0 -> HUGE;
      case 1 -> 0;
      default -> random.nextInt(4);
    };
  }

  private InstanceId at() {
    return InstanceId.of(number());
  }

  private List<Value> values() {
    List<Value> values = new ArrayList<>();
    for (int i = random.nextInt(3); i >= 0; i--) {
      values.add(value());
    }
    return values;
  }

  private Value value() {
    return switch (random.nextInt(4)) {
      case 0 -> Value.SKIP;
      case 1 -> Value.of(new byte[] {(byte) Value.Kind.BATCH.ordinal(), 1, 2});
      case 2 -> new Reconfigure(Era.ZERO, configuration()).encode();
      default -> Value.of(new byte[] {1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 99});
    };
  }

  private Configuration configuration() {
    return switch (random.nextInt(4)) {
      case 0 -> LayerHarness.THREE;
      case 1 -> LayerHarness.THREE.quorum("nonsense");
      case 2 -> new Configuration(List.of(new Member(
          LayerHarness.N2, Incarnation.FIRST_STORE, URI.create("node:///nowhere"), Role.ACCEPTOR)),
          "majority");
      default -> LayerHarness.members("n2", "n3", "n4");
    };
  }
}
