package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.PluginServices;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.node.OpenWork;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.replication.StateMachine;
import io.synod.node.peers.OwnSpace;
import io.synod.node.time.LogTime;
import io.synod.peers.liveness.FailureDetector;
import io.synod.replication.ForwardedDeletions;
import io.synod.replication.Replica;
import io.synod.replication.apply.LimitsUpdate;
import io.synod.replication.apply.UserCode;
import io.synod.replication.feed.AppliedLog;
import io.synod.replication.feed.LogFeed;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LogDigests;
import io.synod.replication.log.LogFormatUpgrade;
import io.synod.replication.log.PeerFormats;
import io.synod.replication.verify.ComparisonBudget;
import io.synod.replication.verify.DivergenceChecks;
import io.synod.replication.verify.StateVerifier;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The replicated state machine of a node, with the format, the time and the digests of its log.
 * Loop thread only, unless a method says otherwise.
 */
public final class Replication {
  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final LogDigests digests;
  private final StateMachine machine;
  private final Replica replica;
  private final AppliedLog applied;
  private final LogFeed feed;
  private final DivergenceChecks checks;
  private final PeerFormats formats;
  private final LogFormatUpgrade upgrade;
  private final LogTime time;
  private final ForwardedDeletions deletions;

  /** {@code hasLostStore} says whether a member has started with a new store. */
  Replication(ProtocolStack layers, FailureDetector peers, Predicate<Member> hasLostStore,
      Surroundings around, Formats ofNode, PluginServices plugins) {
    this.context = layers.context();
    this.broadcast = layers.broadcast();
    this.machine = layers.machine();
    this.digests = new LogDigests(layers.context().settings());
    this.replica = new Replica(layers.context(), layers.broadcast(), layers.machine(),
        () -> time().nowMillis(), layers.configurations()::learners, ofNode, peers);
    this.applied = new AppliedLog(
        layers.snapshots(), layers.context().settings().get(ReplicationSettings.KEEP_BYTES));
    this.deletions = new ForwardedDeletions(layers.machine());
    this.feed = replica.feed(applied);
    this.checks =
        replica.divergenceChecks(layers.snapshots(), plugins.records(DivergenceChecks.RECORDS));
    this.formats = new PeerFormats(context, replica::format);
    this.upgrade = new LogFormatUpgrade(context, layers.configurations()::eras, broadcast,
        new OwnLog(replica, layers), formats, around.hostsLevel());
    this.time = new LogTime(layers, replica::timeMillis, hasLostStore);
    replica.countDeletionsWhile(layers.snapshots()::isDiskFull);
    replica.limits().refusalReason(around.refusedLimits());
    around.hostsLevel().ifPresent(any -> replica.goal().stored().belongsToGroup());
    replica.holdFirstReadsWhile(time::isMissingInLog);
    replica.notes().expectedOf(
        peer -> !peers.isSilent(peer) && !formats.peerLacks(peer, Feature.VERSION_NOTES));
    layers.broadcast().timeFrom(time);
    layers.broadcast().keepLogWhile(replica::waitsForSkip);
  }

  /** From now on, the states are compared in the time that all replicas of a host share. */
  public void compareWithin(ComparisonBudget budget) {
    checks.runsInHost(budget);
  }

  void deliver(InstanceId instance, Value value) {
    digests.add(instance, value);
    applied.delivered(digests.at(instance));
    replica.deliver(instance, value);
  }

  void onForward(NodeId from, ReplicationMessage.Forward forward, boolean isFull, OwnSpace space) {
    if (!space.hasRoomForForwarded()) {
      replica.onForward(from, forward, command -> false);
    } else if (isFull) {
      deletions.findIn(forward.entries());
      replica.onForward(from, forward,
          command -> deletions.need(command) && space.takeFromReserve(command.length));
    } else {
      replica.onForward(from, forward, command -> true);
    }
  }

  void onMessage(NodeId from, ReplicationMessage message) {
    if (message instanceof ReplicationMessage.RequestTime m) {
      time.onRequest(from, m);
    } else if (message instanceof ReplicationMessage.TimeReply m) {
      time.onReply(from, m);
    } else if (message instanceof ReplicationMessage.RequestStateHash m) {
      verifier().onRequest(from, m);
    } else if (message instanceof ReplicationMessage.StateHash m) {
      verifier().onAnswer(from, m);
    } else if (message instanceof ReplicationMessage.ResultsMessage m) {
      checks.onMessage(from, m);
    } else if (message instanceof ReplicationMessage.AllowedLevel m) {
      upgrade.onMessage(from, m);
    } else if (message instanceof ReplicationMessage.RaiseLevel m) {
      upgrade.onRequest(m.level());
    } else {
      replica.onMessage(from, message);
    }
  }

  /**
   * Sees the messages of lower layers before they do. A peer that asks for the log may stand at a
   * command that the others have skipped.
   */
  void observe(NodeId from, Message message) {
    if (message instanceof StartBallot m && !from.equals(context.self())) {
      replica.onProposing(m.ballot());
    } else if (message instanceof Decided m) { // learners get no 1c
      replica.onProposing(m.ballot());
    } else if (message instanceof Prepare m) {
      replica.tellSkipped(from, m.from());
    } else if (message instanceof FetchDecisions m) {
      replica.tellSkipped(from, m.from());
    } else if (message instanceof NodeProgress m) {
      replica.tellSkipped(from, m.decided().next());
    }
  }

  void endOfTurn() {
    upgrade.endOfTurn();
    replica.endOfTurn();
  }

  /** Answers those who follow the log, when all values of this turn are applied. */
  void serveConsumers() {
    feed.endOfTurn();
    applied.shrink();
  }

  Optional<byte[]> beforeDeletion() {
    return UserCode.beforeDeletion(machine);
  }

  /** Throws what the state machine throws. */
  public OpenWork openWork() {
    return machine.openWork(time.nowMillis()).and(feed.openWork());
  }

  /** As {@link Replica#waitingBytes}. */
  public long waitingBytes() {
    return replica.waitingBytes();
  }

  /** Whether a full disk takes that command. */
  public boolean freesSpace(byte[] command) {
    return replica.freesSpace(command);
  }

  /** The size of the events since the last call. */
  int takeEventBytes() {
    return applied.takeEventBytes();
  }

  /** The limits that all replicas apply. */
  public LimitsUpdate limits() {
    return replica.limits();
  }

  /** Compares the states of the replicas. */
  public StateVerifier verifier() {
    return checks.verifier();
  }

  /** Finds replicas that differ. */
  public DivergenceChecks checks() {
    return checks;
  }

  /** The position of the command that is being applied; for a thread that watches the loop. */
  public Optional<String> applying() {
    return replica.applying();
  }

  Replica replica() {
    return replica;
  }

  LogDigests digests() {
    return digests;
  }

  /** For a replica in a host: the cluster has that level. */
  public void onHostsLevel(int level) {
    upgrade.onHostsLevel(level);
  }

  LogFormatUpgrade upgrade() {
    return upgrade;
  }

  /** That of the log, as far as this node has applied it. */
  public int level() {
    return replica.format();
  }

  PeerFormats formats() {
    return formats;
  }

  LogTime time() {
    return time;
  }

  private record OwnLog(Replica replica, ProtocolStack layers) implements LogFormatUpgrade.Log {
    @Override
    public int format() {
      return replica.format();
    }

    @Override
    public ClusterId cluster() {
      return replica.cluster();
    }

    @Override
    public boolean isComplete() {
      TotalOrderBroadcast log = layers.broadcast();
      return log.decided().equals(replica.applied()) && layers.consensus().inFlight() == 0
          || log.leadingSince().filter(first -> !replica.applied().before(first)).isPresent();
    }
  }
}
