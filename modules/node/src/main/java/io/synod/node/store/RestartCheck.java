package io.synod.node.store;

import io.synod.api.message.StoreCheckMessage;
import io.synod.api.message.StoreCheckMessage.Mark;
import io.synod.api.message.StoreCheckMessage.RecordStart;
import io.synod.api.message.StoreCheckMessage.RequestMark;
import io.synod.api.message.StoreCheckMessage.StartRecorded;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.StoreMark;
import io.synod.api.model.StoreStart;
import io.synod.api.plugin.NodeContext;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.OldCopy;
import io.synod.api.storage.DurableRecord.RecentStarts;
import io.synod.node.store.CheckResult.Reason;
import io.synod.node.store.StoreEvent.OldCopyFound;
import io.synod.node.store.StoreEvent.ResultChanged;
import io.synod.peers.retransmission.Retransmission;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Checks whether the store of a restarted node is an old copy, such as a restored backup. An old
 * copy has lost promises and votes, and must not vote. The node asks its peers what they remember
 * about its store. A peer counts when it has recorded the current start of this node and has
 * reported the state of its log. The node votes once these peers form a quorum with it, and all
 * reachable peers have answered. It needs no more than a quorum, so any quorum can restart at the
 * same time.
 *
 * <p>Each start has a random number, which is on disk before a peer hears of it. If a peer has
 * recorded a start that this store does not know, the peer has seen a later state of the store.
 *
 * <p>A witness counts like a peer if it had a mark of this store ({@link WitnessMarks}).
 */
final class RestartCheck {
  /**
   * Peers that have not answered after this time count as unreachable; it is longer than they need
   * to connect.
   */
  private static final long TIMEOUT_NANOS = 2 * Durations.RESEND_MAX;
  /** A witness that has neither answered nor failed after this time counts as unreachable. */
  private static final long WITNESS_TIMEOUT_NANOS = Durations.PATIENCE;

  private final StoreContents own;
  private final NodeContext context;
  private final PeerStores peers;
  private final Consumer<StoreEvent> events;
  private final LogComparison logs;
  private final Predicate<NodeId> willAnswer;
  private final Retransmission resend;
  private final StartHistory starts;
  private final WitnessMarks witnesses;
  private final Set<NodeId> answered = new TreeSet<>();
  /** Just asked to record this start. Their next report may have crossed that request. */
  private final Set<NodeId> recording = new TreeSet<>();
  private final Set<NodeId> recorded = new TreeSet<>();
  private Set<NodeId> asked = new TreeSet<>();
  private QuorumSystem quorums;
  /** The acceptors that are processes; only these see what a store answers. */
  private Set<NodeId> processes = new TreeSet<>();
  private Predicate<NodeId> isDown = peer -> false;
  private OldCopy found;
  /** Peers repeat it in their answers, so that nobody else can give them. */
  private long question;
  private long beganNanos;
  private State state = State.NOT_STARTED;

  private enum State {
    NOT_STARTED,
    /** The node does not vote yet. */
    CHECKING,
    /**
     * The node may vote. Until it has done so, it still stops if it hears that its store is an old
     * copy.
     */
    PASSED,
    /** Votes are in memory only, so a restarted node never votes with them. */
    NOT_NEEDED,
    OLD_COPY
  }

  /** {@code logs} asks the same peers for the state of their logs. */
  RestartCheck(
      NodeContext context, StoreContents own, StartHistory starts, PeerStores peers,
      LogComparison logs, PassiveAcceptors passives, Predicate<NodeId> willAnswer,
      Consumer<StoreEvent> events) {
    this.willAnswer = willAnswer;
    this.own = own;
    this.context = context;
    this.starts = starts;
    this.peers = peers;
    this.logs = logs;
    this.events = events;
    this.resend = new Retransmission(context.timers(), context.clock(), this::askAgain);
    this.witnesses = new WitnessMarks(context, passives, () -> own.mark(starts.last()));
  }

  void knownDown(Predicate<NodeId> peers) {
    isDown = peers;
  }

  void recover(DurableRecord record) {
    starts.recover(record);
    peers.recover(record);
    if (record instanceof OldCopy old) {
      found = old;
    }
  }

  CheckResult result() {
    return switch (state) {
      case PASSED, NOT_NEEDED -> CheckResult.PASSED;
      case NOT_STARTED, CHECKING -> new CheckResult.Waiting(Reason.RESTARTED, awaited());
      case OLD_COPY -> new CheckResult.Refused(Reason.OLD_COPY);
    };
  }

  boolean isConfirmedBy(NodeId witness) {
    return witnesses.confirming().contains(witness);
  }

  boolean isConfirmedByAll() {
    return state == State.PASSED && recorded.containsAll(asked)
        && asked.stream().allMatch(logs::heard);
  }

  /** The peers that have not recorded this start; empty if the check no longer waits. */
  private Set<NodeId> awaited() {
    Set<NodeId> awaited = new TreeSet<>(asked);
    awaited.removeIf(peer -> state != State.CHECKING || recorded.contains(peer));
    return awaited;
  }

  /**
   * All records are replayed. A new store has lost nothing, but peers must record its start too.
   */
  void start(boolean fresh, long epoch) {
    if (found != null) {
      events.accept(new OldCopyFound(found.peer()));
      return;
    }
    StoreStart start = new StoreStart(epoch, context.random().nextLong());
    starts.add(start);
    context.effects().persist(new RecentStarts(List.of(start)));
    question = context.random().nextLong();
    beganNanos = context.clock().nanos();
    state = State.CHECKING;
    if (fresh) {
      pass();
    } else {
      resend.start();
      TimerKind.DEADLINE.after(context.timers(), TIMEOUT_NANOS, this::settle);
    }
    ask();
    witnesses.start(question);
    settle();
  }

  /** Used if votes are in memory only; a restarted node then does not vote anyway. */
  void skip() {
    state = State.NOT_NEEDED;
  }

  /** The members have changed. */
  void members(Configuration configuration, QuorumSystem itsQuorums) {
    quorums = itsQuorums;
    processes = new TreeSet<>(configuration.acceptors());
    configuration.members().stream()
        .filter(member -> !member.isProcess()).map(Member::id).forEach(processes::remove);
    Set<NodeId> ids = new TreeSet<>(own.configurations().learners());
    configuration.members().stream()
        .filter(Member::isProcess).map(Member::id).forEach(ids::add);
    ids.remove(context.self());
    asked = ids;
    witnesses.members(configuration);
    if (state == State.CHECKING) {
      ask();
      settle();
    }
  }

  /** A witness may have failed meanwhile, or its time may be over. */
  private void askAgain() {
    ask();
    settle();
  }

  private void ask() {
    for (NodeId peer : asked) {
      if (!recorded.contains(peer)) {
        ask(peer);
      } else {
        logs.askIfUnheard(peer);
      }
    }
  }

  private void ask(NodeId peer) {
    context.effects().sendNow(peer, new RequestMark(context.incarnation(), question));
    logs.ask(peer);
  }

  /** A peer is reachable: asks it if it has not recorded this start. */
  void heard(NodeId from) {
    boolean isRecording = recording.remove(from);
    if (isAsking() && asked.contains(from) && !recorded.contains(from) && !isRecording) {
      ask(from);
    }
  }

  void onMessage(NodeId from, StoreCheckMessage.RestartMessage message) {
    if (message instanceof RequestMark ask) {
      context.effects().sendNow(from, new Mark(ask.question(), peers.mark(from, ask.store())));
    } else if (message instanceof RecordStart record) {
      onRecord(from, record);
    } else if (message instanceof Mark mark && isAsking() && mark.question() == question) {
      onMark(from, mark.known());
    } else if (message instanceof StartRecorded done && done.start().equals(starts.last())) {
      if (witnesses.has(from)) {
        witnesses.recorded(from);
      } else {
        recorded.add(from);
      }
      settle();
    }
  }

  /** A late duplicate of an earlier message must not replace newer information. */
  private void onRecord(NodeId from, RecordStart message) {
    StoreMark mark = peers.mark(from, message.store());
    if (!mark.start().equals(message.start())) {
      if (!mark.start().equals(message.known())) {
        return; // if it is not late, its sender will ask again
      }
      peers.started(from, message.store(), message.start());
    }
    context.effects().sendAfterSync(from, new StartRecorded(message.store(), message.start()));
  }

  private void onMark(NodeId from, StoreMark known) {
    if (mayStop() && isLaterThanThis(known)) {
      state = State.OLD_COPY;
      resend.stop();
      found = new OldCopy(from);
      context.effects().persist(found);
      context.effects().afterSync(() -> events.accept(new OldCopyFound(from)));
      return;
    }
    if (witnesses.has(from)) {
      witnesses.compared(from, known);
    } else {
      answered.add(from);
      recording.add(from);
      context.effects().sendAfterSync(
          from, new RecordStart(context.incarnation(), known.start(), starts.last()));
    }
    settle();
  }

  /**
   * What is known was on the disk of the store, so one that has less has lost it. The peer may know
   * it from answers of the current start, which it has not recorded yet.
   */
  private boolean isLaterThanThis(StoreMark known) {
    return !starts.contains(known.start()) || own.lacks(known);
  }

  /**
   * Allows the node to vote if all conditions are met now. Witnesses record the start after the
   * peers have answered: with the start of a copy that a peer refuses, they would refuse the latest
   * directory.
   */
  void settle() {
    long waited = context.clock().nanos() - beganNanos;
    if (state == State.CHECKING && asked.stream().allMatch(peer -> answered.contains(peer)
        || (waited >= TIMEOUT_NANOS || isDown.test(peer)) && !willAnswer.test(peer))) {
      witnesses.record(false);
      if (isQuorum() && (waited >= WITNESS_TIMEOUT_NANOS || !witnesses.isAwaited())) {
        pass();
      }
    }
    if (state == State.PASSED) {
      witnesses.record(true);
    }
  }

  private boolean isAsking() {
    return state == State.CHECKING || state == State.PASSED;
  }

  /**
   * An old copy that has already voted has decided commands with other nodes. Then
   * {@link LogComparison} determines which nodes continue. A node without a vote could only use
   * ballots again, so it always stops.
   */
  private boolean mayStop() {
    return !own.acceptor().hasAnswered() || !hasVote();
  }

  private boolean hasVote() {
    return quorums.acceptors().contains(context.self());
  }

  /**
   * Any quorum is enough, because progress needs no more. A node without a vote needs no peers,
   * because with passive acceptors it may be the only one left. Beside many passive acceptors, the
   * processes may be too few for a quorum; then a majority of the processes is enough.
   */
  private boolean isQuorum() {
    Set<NodeId> those = new TreeSet<>(recorded);
    those.removeIf(peer -> !logs.heard(peer));
    those.add(context.self());
    those.addAll(witnesses.confirming());
    if (!hasVote() || isQuorum(those)) {
      return true;
    }
    those.retainAll(processes);
    return !isQuorum(processes) && 2 * those.size() > processes.size();
  }

  private boolean isQuorum(Set<NodeId> nodes) {
    return quorums.isReadQuorum(nodes) || quorums.isWriteQuorum(nodes);
  }

  private void pass() {
    state = State.PASSED;
    resend.stop();
    events.accept(new ResultChanged());
  }

  /** A checkpoint was persisted, perhaps before {@link #start}, so older records may be deleted. */
  void checkpointed() {
    if (!starts.isEmpty()) {
      context.effects().persist(starts.record());
      peers.checkpointed();
    }
    if (found != null) {
      context.effects().persist(found);
    }
  }
}
