package io.synod.replication;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.PluginRecords;
import io.synod.api.effect.Snapshots;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.AwaitForwarded;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.message.ReplicationMessage.ForwardRefused;
import io.synod.api.message.ReplicationMessage.ForwardedDecided;
import io.synod.api.message.ReplicationMessage.LeaseReadIndex;
import io.synod.api.message.ReplicationMessage.MachineProgress;
import io.synod.api.message.ReplicationMessage.MachineReport;
import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.message.ReplicationMessage.ReadIndexReply;
import io.synod.api.message.ReplicationMessage.Skip;
import io.synod.api.model.Ballot;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.replication.ReplicatedStateMachine.LogReader;
import io.synod.api.replication.ReplicatedStateMachine.Reader;
import io.synod.api.replication.ReplicatedStateMachine.SessionListener;
import io.synod.api.replication.StateMachine;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.retransmission.Retransmission;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.peers.timing.TimerKind;
import io.synod.replication.apply.CommandSkipper;
import io.synod.replication.apply.GoalUpdate;
import io.synod.replication.apply.LimitsUpdate;
import io.synod.replication.apply.MachineNotes;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.apply.OriginProposal;
import io.synod.replication.apply.UserCode;
import io.synod.replication.feed.AppliedLog;
import io.synod.replication.feed.Consumers;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.ForwardReceipts;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import io.synod.replication.machine.Deadline;
import io.synod.replication.machine.MachineCalls;
import io.synod.replication.machine.MachineReports;
import io.synod.replication.machine.Throttle;
import io.synod.replication.read.QueryExecutor;
import io.synod.replication.read.ReadService;
import io.synod.replication.session.Admission;
import io.synod.replication.session.AppliedSessions;
import io.synod.replication.session.ClientSessions;
import io.synod.replication.session.Intake;
import io.synod.replication.session.OwnSession;
import io.synod.replication.session.PendingSessions;
import io.synod.replication.session.SessionTable;
import io.synod.replication.session.TimedCaller;
import io.synod.replication.verify.ComparisonBudget;
import io.synod.replication.verify.DivergenceChecks;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The replicated state machine at one node. Decided values go to the {@link MachineSide}. Commands
 * and reads of callers at this node go to the leader, and are answered when this node has applied
 * them.
 *
 * <p>Commands of the embedding program belong to the node's {@link OwnSession}. Clients have their
 * own: {@link ClientSessions}.
 */
public final class Replica implements ReplicatedStateMachine {
  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final MachineSide machine;
  private final MachineReports reports;
  private final Throttle throttle;
  private final OriginProposal origin;
  private final ReplayedJournal journal;
  private final LeaderForwarder forwarder;
  private final ForwardReceipts receipts;
  private final ReadService readService;
  private final LeaderRetry retry;
  private final OwnSession own;
  private final ClientSessions clients;
  private final PendingSessions openings;
  private final WaitingCallers callers;
  private final CommandProgress progress;
  private final Supplier<Collection<NodeId>> members;
  private final EnclosingNode node;
  private final FailureDetector detector;
  private final KeepAlive keepAlive;
  private final LimitsUpdate limits;
  private final CommandSkipper skips;
  private final MachineNotes notes;
  private final long requestTimeoutNanos;
  private Optional<Consumers> consumers = Optional.empty();
  private boolean isSweepDue;
  private Optional<String> refusal = Optional.empty();

  public Replica(NodeContext context, TotalOrderBroadcast broadcast, StateMachine user,
      EnclosingNode node, Formats formats, FailureDetector detector) {
    Settings settings = context.settings();
    this.context = context;
    this.broadcast = broadcast;
    this.requestTimeoutNanos = settings.nanos(ReplicationSettings.REQUEST_TIMEOUT);
    this.forwarder = new LeaderForwarder(context, broadcast);
    this.receipts = new ForwardReceipts(context, broadcast, forwarder, formats, this::applied);
    MachineCalls calls = new MachineCalls(context, node.runner());
    AppliedSessions sessions = new AppliedSessions(new SessionTable(), calls);
    this.throttle = new Throttle(
        context, calls, () -> node.replicas().size(), () -> machine().backlogLimit());
    Intake intake = new Intake(new Admission(calls, command -> UserCode.admit(user, command)),
        throttle, forwarder, this::format, Intake.runsOf(broadcast, settings), this::ofCommands);
    this.openings = new PendingSessions(
        context.random(), this::applied, forwarder, this::retransmission);
    this.own = new OwnSession(context, sessions, openings, intake);
    this.clients = new ClientSessions(context, sessions, intake);
    this.node = node;
    this.detector = detector;
    this.members = node::replicas;
    this.progress = new CommandProgress(context, forwarder);
    this.callers = new WaitingCallers(openings, own, clients, progress);
    this.machine = new MachineSide(settings, calls, user, sessions.table(), callers,
        new MachineSide.Outside(node::isDiskFull, node::logMemory));
    this.reports = new MachineReports(context, calls, machine::applied, formats, members,
        () -> node.voters().stream()
            .filter(id -> id.equals(context.self()) || detector.hears(id)).toList());
    this.journal = new ReplayedJournal(machine);
    this.origin = new OriginProposal(context, broadcast, machine);
    this.keepAlive = new KeepAlive(machine, forwarder, node::nowMillis);
    this.limits = new LimitsUpdate(context, broadcast, machine, forwarder, node::refusal);
    this.notes = new MachineNotes(context, broadcast, machine, forwarder, members, node::joining,
        node::sendsNotes);
    this.skips = new CommandSkipper(context, broadcast, machine, forwarder, members, detector);
    this.readService = new ReadService(context, broadcast,
        new QueryExecutor(context, machine, node::nowMillis), forwarder, this::retransmission,
        () -> node.isTimeMissing() || origin.isAwaited() || notes.areAwaited());
    this.retry = new LeaderRetry(context, forwarder, receipts, readService, this::sendAgain);
    machine.listen((commands, nanos) -> {
      throttle.applied(commands, nanos);
      throttle.oweRest(broadcast.leading() && reports.doesAnyNeedRest(node.joining()) ? nanos : 0);
      readService.onApplied();
    });
  }

  private Retransmission retransmission(Runnable resend) {
    return new Retransmission(context.timers(), context.clock(),
        Durations.COSTLY_RESEND, Durations.COSTLY_RESEND_MAX, resend);
  }

  /**
   * Whether decisions are held back for a skip. No snapshot is possible meanwhile, and peers may
   * need the whole log to decide the skip.
   */
  public boolean waitsForSkip() {
    return skips.holdsBack();
  }

  private Retransmission ofCommands(Runnable resend) {
    return retransmission(resend).unless(receipts::areUnderWay);
  }

  public CommandSkipper skips() {
    return skips;
  }

  public ReplayedJournal journal() {
    return journal;
  }

  /** The journal is replayed. */
  public void start() {
    skips.start();
    journal.start(broadcast.decided(), broadcast.delivered());
    journal.whenApplied(origin::start);
    notes.endOfTurn();
    Schedule.EXPIRE_REQUESTS.repeat(context.timers(), this::tick);
  }

  private void tick() {
    long now = context.clock().nanos();
    watchProgress();
    own.expireDeadlines(now);
    if (!isSweepDue) {
      isSweepDue = true;
      machine.calls().betweenSlices(this::keepSessionsAlive);
    }
    clients.expireDeadlines(now);
    openings.expireDeadlines(now);
    readService.expireDeadlines(now);
    limits.check(now);
    notes.tick();
  }

  /** A node that applies no log would never see that its entries have had their effect. */
  private void keepSessionsAlive() {
    isSweepDue = false;
    keepAlive.check(context.clock().nanos());
    if (appliesLog()) {
      own.keepAlive(keepAlive);
      clients.keepAlive(keepAlive);
    }
  }

  private boolean appliesLog() {
    return members.get().contains(context.self());
  }

  private void watchProgress() {
    if (appliesLog()) {
      progress.check(callers.isAnyWaiting());
      readService.watchProgress();
    } else {
      progress.watchWithoutLog(callers.isAnyWaiting());
      readService.forgetProgress();
    }
  }

  /**
   * For how many nanoseconds commands have had no answer, also if their callers have given up
   * meanwhile; 0 if no answer is missing. At the leader, the commands of other nodes count, too.
   */
  public long commandsStalledNanos() {
    return progress.stalledNanos();
  }

  /** Like {@link #commandsStalledNanos}, but for the reads that need the leader. */
  public long readsStalledNanos() {
    return readService.stalledNanos();
  }

  private Deadline deadline(Object listener) {
    return TimedCaller.deadline(listener, context.clock().nanos(), requestTimeoutNanos);
  }

  @Override
  public void submit(byte[] command, Consumer<Outcome> then) {
    if (accepts(command, then)) {
      own.add(command, then);
    }
  }

  /** Submits a command that takes effect only under the leadership that {@code lasts} now. */
  public void submitFenced(BooleanSupplier lasts, byte[] command, Consumer<Outcome> then) {
    if (accepts(command, then)) {
      own.addFenced(lasts, command, then);
    }
  }

  private boolean accepts(byte[] command, Consumer<Outcome> then) {
    Optional<Outcome> rejection = throttle.isClosing()
        ? Optional.of(new Outcome.Rejected(Reason.CLOSED, "the node is stopping"))
        : refusal.isEmpty() ? own.rejection(command.length)
            : Optional.of(new Outcome.Rejected(Reason.UNAVAILABLE, refusal.get()));
    rejection.ifPresent(then);
    return rejection.isEmpty();
  }

  @Override
  public void openSession(long nonce, LongConsumer then) {
    openings.open(nonce, deadline(then).end(), then);
  }

  @Override
  public void submit(
      long session, long sequence, long answered, List<byte[]> commands, SessionListener then) {
    if (refusal.isPresent() || throttle.isClosing()) {
      then.refused(sequence, false);
    } else {
      clients.submit(
          new ClientSessions.Run(session, sequence, answered, commands), deadline(then), then);
    }
  }

  @Override
  public void withdraw(long session, long sequence, long answered, SessionListener then) {
    if (refusal.isPresent() || !Feature.WITHDRAWALS.isIn(format())) {
      then.refused(sequence, refusal.isEmpty());
    } else {
      clients.withdraw(session, sequence, answered, deadline(then), then);
    }
  }

  @Override
  public void detach(long session, SessionListener listener) {
    clients.detach(session, listener);
  }

  @Override
  public void keepAlive(long session) {
    if (appliesLog()) {
      keepAlive.keep(session);
    }
  }

  @Override
  public void read(
      ReadMode mode, InstanceId minIndex, byte[] query, Reader then) {
    if (refusal.isPresent()) {
      then.accept(new ReadOutcome.Unavailable(refusal.get()));
    } else if (mode == ReadMode.STALE && !members.get().contains(context.self())) {
      then.accept(new ReadOutcome.Unavailable(context.self() + " receives no commands, so its"
          + " state may be of any age: it is an auxiliary, or not a member. Read at one of "
          + members.get()));
    } else {
      readService.read(
          mode, InstanceId.max(minIndex, journal.end()), query, deadline(then).end(), then);
    }
  }

  /**
   * From now on, notes the applied values in {@code log}. Returns what answers the reads of that
   * log.
   */
  public Consumers feed(AppliedLog log) {
    consumers = Optional.of(new Consumers(context, machine, log, broadcast::leading,
        then -> read(ReadMode.LINEARIZABLE, InstanceId.NONE, null, then::accept)));
    return consumers.get();
  }

  @Override
  public void readLog(String cluster, Position after, int maxBytes, LogReader then) {
    if (refusal.isPresent()) {
      then.accept(new LogOutcome.Unavailable(refusal.get()));
    } else if (appliesLog()) {
      consumers.orElseThrow().read(cluster, after, maxBytes, then);
    } else {
      then.accept(new LogOutcome.Unavailable(context.self() + " receives no commands: it is an"
          + " auxiliary, or not a member. Read at one of " + members.get()));
    }
  }

  /** Entries of another node for the log. Commands without room are refused. */
  public void onForward(NodeId from, Forward forward, Predicate<byte[]> hasRoom) {
    broadcast.awaited();
    progress.forwarded();
    // A leader that cannot hand over must not lose the only copy of its backlog.
    boolean isFull = machine.room() == 0 && reports.lags(context.self());
    forwarder.onForward(from, forward, isFull || throttle.rests() ? command -> false : hasRoom);
  }

  /** Any message of another replica except {@link Forward}. */
  public void onMessage(NodeId from, ReplicationMessage message) {
    if (message instanceof ReadIndex || message instanceof LeaseReadIndex) {
      broadcast.awaited();
    }
    if (message instanceof ForwardRefused m) {
      retry.onRefused(from, m);
    } else if (message instanceof AwaitForwarded m) {
      receipts.onQuestion(from, m);
    } else if (message instanceof ForwardedDecided m) {
      receipts.onReceipt(m);
    } else if (message instanceof ReadIndex m) {
      readService.onRequest(from, m);
    } else if (message instanceof LeaseReadIndex m) {
      readService.onRequest(from, m);
    } else if (message instanceof Skip m) {
      skips.onMessage(from, m);
    } else if (message instanceof MachineReport m) {
      reports.onReport(from, m);
    } else if (message instanceof MachineProgress m) {
      reports.onProgress(from, m);
    } else if (message instanceof ReadIndexReply m) {
      readService.onReply(m);
    } else {
      throw Invariant.broken("message %s of %s is of no known kind", message, from);
    }
  }

  /** The owner of that ballot has ended its phase 1, and takes commands and reads. */
  public void onProposing(Ballot ballot) {
    retry.onProposing(ballot);
  }

  /** Whether that node has refused entries because it does not lead, and not proposed since. */
  public boolean isRefusedBy(NodeId node) {
    return retry.isRefusedBy(node);
  }

  public void leader(Optional<NodeId> leader) {
    forwarder.leader(leader);
    receipts.leaderChanged();
    sendAgain();
  }

  private void sendAgain() {
    own.sendAgain();
    clients.sendAgain();
    openings.sendAgain();
    keepAlive.sendAgain();
    readService.askAgain();
    notes.askAgain();
  }

  public void endOfTurn() {
    limits.endOfTurn();
    origin.propose();
    boolean leads = broadcast.leading();
    retry.leads(leads);
    notes.endOfTurn();
    if (forwarder.open()) {
      clients.sendPending(own.readyToSend());
    }
    own.timeHasPassed();
    readService.endOfTurn();
    forwarder.flush();
    if (!skips.holdsBack()) {
      machine.calls().decided(broadcast.decided());
    }
    machine.calls().logIsAwaited(leads || isAnyWaiting());
    reports.endOfTurn();
  }

  public void deliver(InstanceId instance, Value value) {
    forwarder.settled(value.size());
    skips.add(instance, value);
    journal.delivered(instance);
    if (!skips.holdsBack()) {
      progress.delivered();
    }
  }

  public MachineSide machine() {
    return machine;
  }

  /** Whether a quicker peer can resend the {@code bytes} of log that wait for the machine. */
  public boolean isAtPeer(long bytes) {
    return (machine.calls().lagNanos() >= MachineReports.LAG_NANOS / 2
        || bytes > throttle.mostBytesOfAll()) && members.get().stream().anyMatch(
            peer -> !peer.equals(context.self()) && detector.hears(peer) && !reports.lags(peer));
  }

  public MachineReports reports() {
    return reports;
  }

  public SnapshotTurns snapshotTurns() {
    return new SnapshotTurns(context, reports, members, forwarder::leader);
  }

  /** Whether this node knows what a new log must begin with. */
  public boolean knowsOrigin() {
    return !origin.isUnknown();
  }

  /** Asks the leader for an instance without an effect, if this node would apply it. */
  public void advanceLog() {
    if (appliesLog() && forwarder.offer(LogEntry.withoutEffect())) {
      forwarder.flush();
      TimerKind.DEADLINE.after(context.timers(), 0, () -> {}); // a turn in which it is proposed
    }
  }

  public MachineNotes notes() {
    return notes;
  }

  public LimitsUpdate limits() {
    return limits;
  }

  public GoalUpdate goal() {
    return new GoalUpdate(context, machine, forwarder);
  }

  /** A snapshot has replaced the state. */
  public void restored() {
    skips.restored();
    journal.delivered(machine.handed());
    machine.calls().betweenSlices(callers::restored);
    readService.onApplied();
  }

  @Override
  public InstanceId applied() {
    return machine.applied();
  }

  /** The log time of the last delivered decision. */
  public long timeMillis() {
    return skips.timeMillis();
  }

  /** Creates the comparison with the other replicas; once, before the first value is applied. */
  public DivergenceChecks divergenceChecks(
      Snapshots snapshots, PluginRecords records, Optional<ComparisonBudget> ofHost) {
    return new DivergenceChecks(context, machine, forwarder, node, detector,
        new DivergenceChecks.Stores(snapshots, records), ofHost);
  }

  /** The id that the applied log has given the cluster. */
  public ClusterId cluster() {
    return machine.state().cluster();
  }

  /** Sets why all commands and reads are refused from now on; empty to serve them. */
  public void refuse(Optional<String> reason) {
    refusal = reason;
  }

  /** As {@link Throttle#isWorkingOff}. */
  public boolean isWorkingOff() {
    return throttle.isWorkingOff(() -> members.get().stream().anyMatch(
        peer -> !peer.equals(context.self()) && detector.hears(peer) && !reports.lags(peer)));
  }

  /**
   * Begins a graceful shutdown of {@code nanos}, and refuses new commands. Returns whether callers
   * still wait.
   */
  public boolean drain(long nanos) {
    throttle.closeAt(context.clock().nanos() + nanos);
    return own.isAwaited() || clients.waiting() > 0;
  }

  /** The node stops, so a command that has not entered the log never will. */
  public void rejectUnsent() {
    own.rejectUnsent();
  }

  /** The version of the log format. */
  public int format() {
    return machine.state().format();
  }

  public long waiting() {
    return callers.commands();
  }

  /** No instance of this node is in progress. Its broadcast may have dropped entries. */
  public void proposesNothing() {
    forwarder.settled(Long.MAX_VALUE);
  }

  /** The size of the commands that wait for their callers here, and again at this leader. */
  public long waitingBytes() {
    return own.waitingBytes() + clients.waitingBytes() + forwarder.proposedBytes();
  }

  /** Whether a command or a read of a caller at this node has no answer yet. */
  public boolean isAnyWaiting() {
    return callers.isAnyWaiting() || readService.isAnyWaiting()
        || consumers.filter(Consumers::isAnyWaiting).isPresent();
  }
}
