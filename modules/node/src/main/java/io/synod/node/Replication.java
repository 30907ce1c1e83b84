package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.PluginServices;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.node.OpenWork;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.replication.Limits;
import io.synod.node.peers.OwnSpace;
import io.synod.node.status.PeerRoundTrips;
import io.synod.node.time.LogTime;
import io.synod.peers.liveness.FailureDetector;
import io.synod.reconfig.rules.Suspension;
import io.synod.replication.EnclosingNode;
import io.synod.replication.ForwardedDeletions;
import io.synod.replication.Replica;
import io.synod.replication.apply.LimitsUpdate;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.feed.AppliedLog;
import io.synod.replication.feed.Consumers;
import io.synod.replication.feed.FeedCopy;
import io.synod.replication.feed.FeedSupply;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.CommandRun;
import io.synod.replication.log.LogDigests;
import io.synod.replication.log.LogFormatUpgrade;
import io.synod.replication.log.PeerFormats;
import io.synod.replication.machine.MachineCalls;
import io.synod.replication.machine.MachineRunner;
import io.synod.replication.machine.OpenWorkQuery;
import io.synod.replication.verify.DivergenceChecks;
import io.synod.replication.verify.StateVerifier;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The replicated state machine of a node, with the format, the time and the digests of its log.
 * Loop thread only, unless a method says otherwise.
 */
public final class Replication {
  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final LogDigests digests;
  private final MachineSide machine;
  private final Replica replica;
  private final AppliedLog applied;
  private final Consumers consumers;
  private final FeedSupply feedSupply;
  private final FeedCopy feedCopy;
  private final DivergenceChecks checks;
  private final PeerFormats formats;
  private final LogFormatUpgrade upgrade;
  private final LogTime time;
  private final Optional<PeerRoundTrips> roundTrips;
  private final ForwardedDeletions deletions;
  private final OpenWorkQuery openWork;

  /** What the parts of the node above the replica know. The answers change nothing. */
  interface Questions extends Formats {
    /** Whether that member has started with a new store. */
    boolean hasLostStore(Member member);

    /** As {@link EnclosingNode#joining}. */
    List<NodeId> joining();
  }

  Replication(ProtocolStack layers, FailureDetector peers, Surroundings around, Questions node,
      PluginServices plugins) {
    this.context = layers.context();
    this.broadcast = layers.broadcast();
    this.digests = new LogDigests(layers.context().settings());
    this.replica = new Replica(layers.context(), layers.broadcast(), layers.machine(),
        new Enclosing(layers, peers, around, node), node, peers);
    this.machine = replica.machine();
    this.applied = new AppliedLog(
        layers.snapshots(), layers.context().settings().get(ReplicationSettings.KEEP_BYTES));
    this.deletions = new ForwardedDeletions(machine);
    this.openWork = new OpenWorkQuery(context.timers(), machine.calls());
    this.consumers = replica.feed(applied);
    this.checks = replica.divergenceChecks(layers.snapshots(),
        plugins.records(DivergenceChecks.RECORDS), around.inHost().map(InHost::comparisons));
    this.formats = new PeerFormats(context, replica::format);
    this.feedSupply = new FeedSupply(context.effects(), applied);
    this.feedCopy = new FeedCopy(context, applied, formats,
        () -> layers.configurations().learners().stream().filter(peers::hears).toList());
    this.upgrade = new LogFormatUpgrade(context, layers.configurations()::eras, broadcast,
        new OwnLog(replica, layers), formats, around.inHost().map(InHost::level));
    this.time = new LogTime(layers, machine, replica::timeMillis, node::hasLostStore);
    // In a host they would keep idle groups awake.
    this.roundTrips = around.inHost().isPresent() ? Optional.empty()
        : Optional.of(new PeerRoundTrips(context.self(),
            layers.configurations()::activeConfiguration, time::roundTrips, plugins));
    around.inHost().ifPresent(any -> replica.goal().belongsToGroup());
    layers.broadcast().timeFrom(time);
    layers.broadcast().keepLogWhile(replica::waitsForSkip);
  }

  void deliver(InstanceId instance, Value value) {
    digests.add(instance, value);
    applied.delivered(digests.at(instance));
    replica.deliver(instance, value);
  }

  /** Runs {@code then} when the journal with which the node has started is applied. */
  public void afterJournal(Runnable then) {
    replica.journal().whenApplied(then);
  }

  void onForward(NodeId from, ReplicationMessage.Forward forward, boolean isFull, OwnSpace space) {
    if (!space.hasRoomForForwarded()) {
      replica.onForward(from, forward, command -> false);
    } else if (isFull) {
      ReplicationMessage.Forward single = new ReplicationMessage.Forward(
          forward.entries().stream().flatMap(entry -> CommandRun.split(entry).stream()).toList());
      deletions.findIn(single.entries(), () -> replica.onForward(from, single,
          command -> deletions.need(command) && space.takeFromReserve(command.length)));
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
    } else if (message instanceof ReplicationMessage.FetchFeed m) {
      feedSupply.onRequest(from, m);
    } else if (message instanceof ReplicationMessage.FeedPart m) {
      feedCopy.onPart(from, m);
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
      replica.skips().tellSkipped(from, m.from());
    } else if (message instanceof FetchDecisions m) {
      replica.skips().tellSkipped(from, m.from());
    } else if (message instanceof NodeProgress m) {
      replica.skips().tellSkipped(from, m.decided().next());
    } else if (message instanceof SnapshotOffer) {
      feedCopy.offeredBy(from);
    } else if (message instanceof ConfigurationActive) { // it also asks for the progress
      replica.reports().tellProgress(from);
    }
  }

  /** The node goes on without its state machine. {@code then} runs after the last call of that. */
  public void closeMachine(Runnable then) {
    calls().close(then);
  }

  void endOfTurn() {
    upgrade.endOfTurn();
    replica.endOfTurn();
  }

  FeedCopy feedCopy() {
    return feedCopy;
  }

  Consumers consumers() {
    return consumers;
  }

  /** The way to the state machine, for those who have a question of their own. */
  public MachineCalls calls() {
    return machine.calls();
  }

  /** As {@link OpenWorkQuery#ask}, with the consumers of this node. */
  public void openWork(Consumer<OpenWork> then, Consumer<Throwable> failed) {
    long nowMillis = time.nowMillis();
    openWork.ask(() -> Objects.requireNonNull(machine.applier().machine().openWork(nowMillis)),
        work -> then.accept(work.and(consumers.openWork())), failed);
  }

  /** As {@link Replica#drain}. */
  public boolean drain(long nanos) {
    return replica.drain(nanos);
  }

  /** As {@link Replica#isWorkingOff}. */
  public boolean isWorkingOff() {
    return replica.isWorkingOff();
  }

  /** As {@link Replica#rejectUnsent}. */
  public void rejectUnsent() {
    replica.rejectUnsent();
  }

  /** As {@link Replica#waitingBytes}. */
  public long waitingBytes() {
    return replica.waitingBytes();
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

  /** The position of the command that is being applied; for a thread that watches that. */
  public Optional<String> applying() {
    return machine.applier().applying();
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

  /** The highest one of which a peer may know. */
  int possibleLevel() {
    return machine.applied().before(broadcast.decided()) ? Feature.HIGHEST_LEVEL : level();
  }

  PeerFormats formats() {
    return formats;
  }

  Optional<PeerRoundTrips> roundTrips() {
    return roundTrips;
  }

  LogTime time() {
    return time;
  }

  private final class Enclosing implements EnclosingNode {
    private final ProtocolStack layers;
    private final FailureDetector peers;
    private final Surroundings around;
    private final Questions node;

    Enclosing(ProtocolStack layers, FailureDetector peers, Surroundings around, Questions node) {
      this.layers = layers;
      this.peers = peers;
      this.around = around;
      this.node = node;
    }

    @Override
    public long nowMillis() {
      return time.nowMillis();
    }

    @Override
    public boolean isTimeMissing() {
      return time.isMissingInLog();
    }

    @Override
    public boolean isDiskFull() {
      return layers.snapshots().isDiskFull();
    }

    @Override
    public Collection<NodeId> replicas() {
      return layers.configurations().learners();
    }

    @Override
    public Collection<NodeId> voters() {
      Configuration active = layers.configurations().activeConfiguration();
      return active.learners().stream()
          .filter(id -> active.mayLead(id) || Suspension.of(active, id)).toList();
    }

    @Override
    public Collection<NodeId> joining() {
      return node.joining();
    }

    @Override
    public boolean sendsNotes(NodeId peer) {
      return !peers.isSilent(peer) && !formats.peerLacks(peer, Feature.VERSION_NOTES);
    }

    @Override
    public Optional<String> refusal(Limits limits) {
      return around.refusedLimits().apply(limits);
    }

    @Override
    public long logMemory() {
      return layers.snapshots().logMemory();
    }

    @Override
    public MachineRunner runner() {
      return around.runner();
    }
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
      return replica.knowsOrigin()
          && (log.decided().equals(replica.applied()) && layers.consensus().inFlight() == 0
              || log.leadingSince().filter(first -> !replica.applied().before(first)).isPresent());
    }
  }
}
