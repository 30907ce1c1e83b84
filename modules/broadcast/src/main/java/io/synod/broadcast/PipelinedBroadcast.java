package io.synod.broadcast;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.broadcast.TotalOrderBroadcast.TimeSource;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.consensus.RoundBasedConsensus.Status;
import io.synod.api.effect.LogArchive;
import io.synod.api.effect.Snapshots;
import io.synod.api.event.BroadcastEvent;
import io.synod.api.event.BroadcastEvent.LeadershipLost;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.event.ConsensusEvent.ConfigurationSwitched;
import io.synod.api.event.ConsensusEvent.DecisionsMissing;
import io.synod.api.event.ConsensusEvent.EarlierBallotsSettled;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotInfo;
import io.synod.peers.liveness.PeerRecords;
import io.synod.peers.retransmission.VoteDelivery;
import io.synod.peers.timing.Periods;
import io.synod.peers.timing.Schedule;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/**
 * Total order broadcast with several instances at a time (Deconstructing Paxos, figure 9). The
 * package description shows the path of a message. {@code NodeCore} calls it.
 */
final class PipelinedBroadcast implements TotalOrderBroadcast {
  private final NodeContext context;
  private final RoundBasedConsensus consensus;
  private final LocalAcceptor acceptor;
  private final ConfigurationSource configurations;
  private final Snapshots snapshots;
  private final ProgressTracker tracker;
  private final PeerRecords peers;
  private final JoiningPace pace;
  private final LogDuty duty;
  private final ProposalQueue queue;
  private final BatchProposer proposer;
  private final Learner learner;
  private final DecisionAnnouncer announcer;
  private final PrepareRetry prepareRetry;
  private final LeaderReadIndex leaderReadIndex;
  private final AcceptedMarks marks;
  private final CatchUpClient catchUp;
  private final CatchUpServer server;
  private Consumer<BroadcastEvent> events = event -> {};
  private Receiver receiver = new Receiver() {
    @Override
    public long room() {
      return Integer.MAX_VALUE;
    }

    @Override
    public void restore(InstanceId last, Runnable then) {
      then.run(); // the event causes it
    }
  };
  private final LongPredicate isAtPeer = bytes -> receiver.isAtPeer(bytes);
  private Ballot learnedIn = Ballot.BOTTOM;
  private boolean changing;

  PipelinedBroadcast(
      NodeContext context, RoundBasedConsensus consensus, LocalAcceptor acceptor,
      ConfigurationSource configurations, Snapshots snapshots) {
    Settings settings = context.settings();
    this.context = context;
    this.consensus = consensus;
    this.acceptor = acceptor;
    this.configurations = configurations;
    this.snapshots = snapshots;
    this.peers = PeerRecords.of(context);
    this.tracker = new ProgressTracker(context, configurations);
    this.pace = new JoiningPace(context.clock());
    this.duty = new LogDuty(context, configurations);
    long window = settings.get(BroadcastSettings.WINDOW);
    this.queue = new ProposalQueue(
        settings.get(BroadcastSettings.QUEUE_BYTES), settings.get(BroadcastSettings.QUEUE_COUNT),
        window * settings.get(BroadcastSettings.BATCH_COUNT),
        window * settings.get(BroadcastSettings.BATCH_BYTES));
    this.learner = new Learner(
        context, acceptor, configurations, event -> events.accept(event), () -> receiver.room());
    this.announcer = new DecisionAnnouncer(context, tracker, learner);
    this.proposer = new BatchProposer(context, consensus, learner, queue);
    this.prepareRetry = new PrepareRetry(context, consensus, learner::decided);
    this.leaderReadIndex = new LeaderReadIndex(
        consensus, learner::decided, VoteDelivery.byAll(settings), event -> events.accept(event));
    this.marks = new AcceptedMarks(queue, event -> events.accept(event));
    int catchUpBytes = Math.toIntExact(settings.get(BroadcastSettings.CATCH_UP_BYTES));
    this.catchUp = new CatchUpClient(context, snapshots, catchUpBytes, learner::wantsAfter,
        (last, then) -> receiver.prepare(last, then), this::install,
        new Neighbours(context.self(), context.initialConfiguration(),
            configurations::activeConfiguration)::nearerThan);
    catchUp.onUnanswered(prepareRetry::fetchUnanswered);
    this.server = new CatchUpServer(
        context, snapshots, learner.log(), learner::journal, this::highestDecidedBallot,
        catchUpBytes);
  }

  @Override
  public void onEvent(Consumer<BroadcastEvent> listener) {
    events = listener;
  }

  @Override
  public void deliverTo(Receiver machine) {
    receiver = machine;
    if (machine instanceof JournaledLog.Owner node) {
      learner.readFrom(
          node.journal(), node::preview, () -> catchUp.skipBacklog(learner::delivered));
    }
  }

  /** If the state machine cannot restore the snapshot, the journal must be as it was before. */
  private void install(InstanceId last, Runnable then) {
    receiver.restore(last, () -> {
      if (learner.delivered().before(last)) {
        learner.install(last);
      }
      then.run();
    });
  }

  @Override
  public void recover(DurableRecord record) {
    if (record instanceof DurableRecord.HighestDecidedBallot highestDecidedBallot) {
      learnedIn = Ballot.max(learnedIn, highestDecidedBallot.ballot());
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      learnedIn = Ballot.max(learnedIn, checkpoint.highestDecidedBallot());
    }
    learner.recover(record);
    // A replay fills the heap faster than the memory for the log can give way.
    learner.deliverIfAbove(snapshots.logMemory() / 2,
        snapshots.newest().map(SnapshotInfo::last).orElse(InstanceId.NONE));
  }

  @Override
  public void start(InstanceId snapshot) {
    learner.start(snapshot);
    tick();
    Schedule.REPORT_PROGRESS.repeat(
        context.timers(), Periods.of(context.settings()).report(), this::tick);
  }

  /** Reports the progress of this node, and fetches decisions if it is behind. */
  private void tick() {
    report();
    if (duty.keepsLog()) {
      if (learner.lacksUndelivered()) {
        catchUp.behind(learner.decided(), Optional.empty());
      }
      catchUp.tick();
    }
    server.tick();
  }

  /** A reported active era must be on disk, because other nodes may stop after the report. */
  @Override
  public void report() {
    duty.check(learner.decided());
    if (!duty.keepsLog()) {
      catchUp.stop();
    }
    learner.mark();
    if (!configurations.activeConfiguration().isAuxiliary(context.self())) {
      tracker.report(progress());
    }
  }

  /** An auxiliary reports on request only, and relies on the answers to its own requests. */
  @Override
  public void reportTo(NodeId node) {
    learner.mark();
    context.effects().sendAfterSync(node, progress());
  }

  private NodeProgress progress() {
    return new NodeProgress(
        learner.decided(), learner.retained(), context.incarnation(), configurations.active());
  }

  @Override
  public SubmitResult reconfigure(Reconfigure change) {
    if (!leading()) {
      return SubmitResult.NOT_LEADER;
    }
    Era era = consensus.era();
    boolean inLog = configurations.decidedByLog();
    boolean now = !changing && era.equals(change.expected())
        && era.equals(configurations.current())
        && (!inLog || era.equals(configurations.active())
            || consensus.mayReplacePendingEra(change.configuration()));
    if (!now) {
      return SubmitResult.CHANGE_IN_PROGRESS;
    }
    changing = true;
    if (inLog) {
      consensus.propose(change.encode());
    } else {
      consensus.reconfigureThroughMaster(change);
    }
    return SubmitResult.ACCEPTED;
  }

  @Override
  public Optional<NodeProgress> progressOf(NodeId peer) {
    return peers.lastReport(peer);
  }

  @Override
  public OptionalLong sinceLastHeard(NodeId peer) {
    return peers.sinceReport(peer);
  }

  @Override
  public void setJoining(NodeId node, boolean joining) {
    tracker.invite(node, joining);
    if (!joining) {
      pace.forget(node);
    }
    if (joining && leading()) { // the invitation that LogDuty waits for
      consensus.ballot().ifPresent(
          ballot -> context.effects().sendNow(node, new Decided(ballot, learner.decided())));
    }
  }

  @Override
  public Ballot highestDecidedBallot() {
    return Ballot.max(learnedIn, acceptor.promised());
  }

  /**
   * The decisions that are learned next may have been chosen in {@code ballot}. A leader with a
   * lower ballot is deposed before it learns them, and nodes that fetch decisions from this node
   * later are told the ballot too.
   */
  private void learningFrom(Ballot ballot) {
    consensus.onBallotSeen(ballot);
    if (highestDecidedBallot().before(ballot)) {
      learnedIn = ballot;
      context.effects().persist(new DurableRecord.HighestDecidedBallot(ballot));
    }
  }

  @Override
  public SubmitResult broadcast(byte[] message) {
    return leading() ? proposer.add(message) : SubmitResult.NOT_LEADER;
  }

  @Override
  public SubmitResult broadcastFenced(byte[] message) {
    return leading() ? proposer.addFenced(message) : SubmitResult.NOT_LEADER;
  }

  @Override
  public void lead(boolean leading) {
    boolean led = leading();
    prepareRetry.elected(leading);
    if (led && !leading) {
      lost();
    }
  }

  @Override
  public boolean leading() {
    return consensus.status() == Status.READY;
  }

  @Override
  public Optional<InstanceId> leadingSince() {
    return proposer.firstDelivered();
  }

  @Override
  public InstanceId decided() {
    return learner.decided();
  }

  @Override
  public InstanceId delivered() {
    return learner.delivered();
  }

  @Override
  public InstanceId firstIndex() {
    return learner.retained();
  }

  @Override
  public void markDecided() {
    learner.mark();
  }

  @Override
  public void snapshotTaken(InstanceId last) {
    server.snapshotTaken(last);
  }

  @Override
  public void readIndex(LongConsumer receiver) {
    leaderReadIndex.ask(receiver);
  }

  @Override
  public void readIndexUnderLease(LongConsumer receiver) {
    leaderReadIndex.askUnderLease(receiver);
  }

  @Override
  public void keepLogWhile(BooleanSupplier needed) {
    learner.log().keepWhile(needed);
  }

  @Override
  public void afterAccepted(LongConsumer receiver) {
    marks.add(receiver);
    if (!leading()) {
      marks.lost();
    }
  }

  @Override
  public void onMessage(NodeId from, BroadcastMessage message) {
    if (message instanceof Decided m) {
      duty.invited();
      onDecisions(from, m.ballot(), m.upTo());
    } else if (message instanceof NodeProgress m) {
      peers.reported(from, m);
      tracker.heard(from, m, progress());
      catchUp.onProgress(from, m);
      server.onProgress(from, m.decided());
      if (tracker.isJoining(from) && snapshots.archive() != LogArchive.NONE) {
        pace.onProgress(from, m.decided(), learner.decided());
      }
    } else if (message instanceof BroadcastMessage.FetchDecisions m) {
      server.onCatchUp(from, m);
    } else if (message instanceof BroadcastMessage.FetchSnapshot m) {
      server.offerSnapshot(from, m.after());
    } else if (message instanceof Decisions m) {
      if (catchUp.isAsked(from) && !catchUp.wantsOnlySnapshot()) {
        onFetched(from, m);
      }
    } else if (message instanceof SnapshotOffer m) {
      if (catchUp.isAsked(from)) {
        learningFrom(m.ballot());
        catchUp.onOffer(from, m);
      }
    } else if (message instanceof FetchSnapshotChunk m) {
      server.onFetch(from, m);
    } else if (message instanceof SnapshotChunk m) {
      catchUp.onChunk(from, m);
    } else {
      throw Invariant.broken("message %s of %s is of no known kind", message, from);
    }
  }

  /**
   * The leader of {@code ballot} reports its decisions: learns those that this acceptor has voted
   * for in that ballot. Ignores reports of any other node.
   */
  @Override
  public void onDecisions(NodeId from, Ballot ballot, InstanceId upTo) {
    if (ballot.proposer().equals(from) && !from.equals(context.self()) && duty.keepsLog()) {
      consensus.onBallotSeen(ballot);
      if (learner.decided().before(upTo) && !catchUp.wantsOnlySnapshot()) {
        learner.learnVotes(ballot, upTo);
        learned();
      }
      if (learner.decided().before(upTo)) {
        catchUp.behind(upTo, Optional.of(from));
      }
    }
  }

  private void onFetched(NodeId from, Decisions decisions) {
    learningFrom(decisions.ballot());
    InstanceId before = learner.wantsAfter();
    learner.learn(decisions.first(), decisions.values());
    learned();
    catchUp.onDecisions(from, decisions, before.before(learner.wantsAfter()));
  }

  @Override
  public boolean continueFromSnapshotOf(Optional<NodeId> source) {
    return catchUp.continueFromSnapshotOf(source);
  }

  @Override
  public void snapshotRestored() {
    learned();
  }

  private void learned() {
    consensus.onDecided(learner.decided());
    learner.deliver();
    leaderReadIndex.decided();
  }

  @Override
  public void handle(ConsensusEvent event) {
    if (event instanceof ConsensusEvent.Decided e) {
      onDecided(e);
    } else if (event instanceof ConsensusEvent.Ready e) {
      prepareRetry.ready();
      context.log().info("this node leads now, in ballot " + e.ballot());
    } else if (event instanceof EarlierBallotsSettled e) {
      if (consensus.ballot().filter(e.ballot()::sameLeader).isPresent()) {
        leaderReadIndex.settled();
      }
    } else if (event instanceof ConsensusEvent.LeadershipConfirmed e) {
      leaderReadIndex.confirmed(e.upTo());
    } else if (event instanceof ConfigurationSwitched e) {
      changing = false;
      announcer.announce(); // members of the previous era may not be in the next one
      context.log()
          .info("proposing with the members of era " + e.era() + ", in ballot " + e.ballot());
    } else if (event instanceof DecisionsMissing e) {
      prepareRetry.decisionsMissing();
      catchUp.behind(e.upTo(), e.holder());
    } else if (event instanceof ConsensusEvent.Deposed e) {
      onDeposed(e);
    } else {
      events.accept((BroadcastEvent) event); // concerns the whole node
    }
  }

  /** (commit, ·): learns and delivers the decisions of this node's own ballot. */
  private void onDecided(ConsensusEvent.Decided event) {
    announcer.beforeDecisions(event.ballot());
    learningFrom(event.ballot());
    proposer.decided(event.first().plus(event.values().size() - 1));
    learner.learnOwn(event.ballot(), event.first(), event.values());
    learner.deliver();
    consensus.resume();
    leaderReadIndex.decided();
  }

  private void onDeposed(ConsensusEvent.Deposed event) {
    lost();
    prepareRetry.refused(event.wasReady());
    if (event.wasReady()) {
      context.log().info("another node took over leadership, in ballot " + event.higher());
      events.accept(new LeadershipLost());
    }
  }

  private void lost() {
    changing = false;
    proposer.stop();
    leaderReadIndex.lost();
    marks.lost();
    announcer.cancel();
  }

  @Override
  public void awaited() {
    announcer.awaited();
  }

  @Override
  public void timeFrom(TimeSource source) {
    proposer.timeFrom(source);
  }

  @Override
  public RunLimit acceptRuns(ToIntFunction<byte[]> commands) {
    return proposer.acceptRuns(commands);
  }

  @Override
  public void limitUndecided(LongSupplier bytes) {
    proposer.limitUndecided(bytes);
  }

  @Override
  public void onRoundTrip(long nanos) {
    proposer.roundTrip(nanos);
  }

  @Override
  public void onValuesRelayed() {
    if (!learner.lacksUndelivered()) {
      catchUp.onValuesRelayed();
    }
  }

  @Override
  public void proposeLogTime() {
    proposer.proposeLogTime();
  }

  @Override
  public void endOfTurn() {
    if (!pace.rests(learner.decided())) {
      proposer.propose();
    }
    marks.advance(learner.decided(), consensus.inFlight());
    consensus.ballot().ifPresent(announcer::continuesIn);
    boolean piggybacked = consensus.flush();
    announcer.endOfTurn(piggybacked, changing);
    learner.endOfTurn();
    learner.shrinkTo(snapshots.logMemory(), isAtPeer);
  }
}
