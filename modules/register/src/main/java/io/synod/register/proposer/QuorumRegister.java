package io.synod.register.proposer;

import io.synod.api.event.RegisterEvent;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.register.RoundBasedRegister;
import io.synod.peers.liveness.LinkWatch;
import io.synod.peers.retransmission.Retransmission;
import io.synod.peers.retransmission.VoteDelivery;
import io.synod.peers.timing.TimerKind;
import io.synod.register.readlease.LeaderLease;
import io.synod.register.readlease.LeaseSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The round-based register (Deconstructing Paxos, figures 5 and 12) of one proposer, which calls
 * it. There is at most one ballot at a time; it is either in {@link Phase1} or in {@link Phase2}.
 * Answers to other ballots are ignored.
 */
public final class QuorumRegister implements RoundBasedRegister {
  /** A lease may end later by this part of its duration, because of clocks and late requests. */
  private static final int LEASE_MARGIN = 20;
  /** For this time at least, the acceptors in reserve take part once they are needed. */
  private static final long RESERVE_NANOS = Duration.ofSeconds(1).toNanos();

  /** What an auxiliary process must hold while it replaces a main acceptor, at most. */
  private static final long AUXILIARY_BYTES = 8L << 20;
  /** What may be undecided beside it. It gets all of that in one 1c, and copies it to store it. */
  private static final long UNDECIDED_BYTES = AUXILIARY_BYTES / 2;
  /** Up to this load of an auxiliary, one more value of any size may be written. */
  private static final long LIGHT_BYTES = AUXILIARY_BYTES / 4;

  private final NodeContext context;
  private final Function<Configuration, QuorumSystem> quorums;
  private final Retransmission reminder;
  private final LeaderLease lease;
  private final ChainOrder chain;
  /** Counted for each vote, so that commands take at most 40 % of the votes of an auxiliary. */
  private final long voteOverhead;
  private final RecoveredProcesses lost = new RecoveredProcesses();
  private final NonVoters nonVoters = new NonVoters();
  private final PrefixHolders holders = new PrefixHolders();
  /** An acceptor did not answer in this era, so the acceptors in reserve take part too. */
  private boolean callsReserve;
  /** The bytes written since then. */
  private long reserveBytes;
  private Set<NodeId> suspected = new TreeSet<>();

  /** When they were called. */
  private long calledNanos;
  private Consumer<RegisterEvent> events = event -> {};
  private Phase1 reading;
  /** The last ballot of this proposer that this node's own acceptor has promised. */
  private Ballot promised = Ballot.BOTTOM;
  private Phase2 writing;
  /** The ballot directly before the current one: it has ended, but votes in it still count. */
  private Phase2 closed;

  /** {@code quorums} returns the quorum system of a configuration. */
  public QuorumRegister(
      NodeContext context, Function<Configuration, QuorumSystem> quorums) {
    this.context = context;
    this.quorums = quorums;
    this.reminder = retransmission(this::remind);
    this.lease = new LeaderLease(context);
    this.chain = new ChainOrder(context);
    this.voteOverhead = 5 * AUXILIARY_BYTES / 2 / RegisterSettings.MAX_VOTES.in(context.settings());
  }

  private Retransmission retransmission(Runnable resend) {
    return new Retransmission(
        context.timers(), context.clock(),
        context.settings().nanos(RegisterSettings.RESEND),
        context.settings().nanos(RegisterSettings.RESEND_MAX), resend);
  }

  @Override
  public void onEvent(Consumer<RegisterEvent> receiver) {
    events = receiver;
  }

  @Override
  public void read(Ballot ballot, Era era, Configuration configuration, InstanceId first) {
    forget();
    Invariant.check(
        ballot.proposer().equals(context.self()), "ballot %s is not of %s", ballot, context.self());
    reading = new Phase1(
        new Prepare(ballot, era, first), lost.known(),
        !promised.sameLeader(ballot), context, events);
    if (ballot.k() == 0) {
      callsReserve = false;
      reserveBytes = 0;
      askAgainAfterLeases(ballot);
    }
    also(configuration);
    reading.ask();
    reminder.start();
  }

  /** Acceptors ignore a 1a during the last leader's read lease. A reminder may come much later. */
  private void askAgainAfterLeases(Ballot ballot) {
    long nanos = context.settings().nanos(LeaseSettings.DURATION);
    if (nanos > 0) {
      TimerKind.RETRANSMISSION.after(context.timers(), nanos + nanos / LEASE_MARGIN, () -> {
        if (reading != null && reading.ballot().sameLeader(ballot)) {
          reading.ask();
        }
      });
    }
  }

  private void also(Configuration configuration) {
    reading.also(configuration, quorums.apply(configuration));
    callReserveIf(needsAuxiliaries(configuration));
    reading.leave(reserve(configuration));
    if (callsReserve) {
      reading.callReserve(); // also that of the configurations before
    }
  }

  /** The auxiliaries, as long as all other acceptors answer. */
  private Set<NodeId> reserve(Configuration configuration) {
    return callsReserve ? new TreeSet<>() : configuration.auxiliaries();
  }

  private boolean needsAuxiliaries(Configuration configuration) {
    return !configuration.auxiliaries().isEmpty()
        && !Collections.disjoint(configuration.acceptors(), suspected);
  }

  @Override
  public void readConfiguration(Configuration configuration) {
    also(configuration);
    if (reading.isComplete()) {
      reading.complete();
    } else {
      reading.ask();
      reminder.start();
    }
  }

  @Override
  public void startBallot(Phase1c phase1c, boolean opens, boolean confirmedByWriteQuorum) {
    Phase2 before = writing;
    final Set<NodeId> withoutVote = reading == null ? new TreeSet<>() : nonVoters.forNext(phase1c);
    forget();
    if (before != null && phase1c.ballot().equals(before.ballot().nextForSameLeader())) {
      closed = before;
    }
    if (before != null) {
      callReserveIf(before.toldSilent());
      callsReserve &= before.isOf(phase1c.era());
    }
    callReserveIf(needsAuxiliaries(phase1c.configuration()));
    Set<NodeId> reserve = reserve(phase1c.configuration());
    List<NodeId> acceptors = new ArrayList<>(phase1c.configuration().acceptors());
    acceptors.removeAll(reserve);
    QuorumSystem system =
        quorums.apply(phase1c.configuration()).excluding(lost.in(phase1c.configuration()));
    lease.begin(phase1c, acceptors, system);
    chain.members(phase1c.configuration());
    writing = new Phase2(
        new Phase2.BallotStart(
            new StartBallot(phase1c, VoteDelivery.byAll(context.settings())), opens,
            confirmedByWriteQuorum, reserve, withoutVote),
        context, system, events, this::retransmission, chain);
    holders.begin(phase1c.era());
    writing.onSuspected(suspected);
    writing.open();
    reserveBytes = !writing.usesAuxiliaryProcess() ? 0 : reserveBytes
        + phase1c.safeValues().stream().mapToLong(this::voteBytes).sum();
    if (callsReserve && !phase1c.configuration().auxiliaries().isEmpty()) {
      Phase2 phase = writing;
      TimerKind.DEADLINE.after(context.timers(), RESERVE_NANOS, () -> {
        if (reserveBytes > LIGHT_BYTES) { // writes may wait, so that no more answers come
          leaveReserve(phase);
        }
      });
    }
  }

  private void callReserveIf(boolean needed) {
    if (needed && !callsReserve) {
      callsReserve = true;
      calledNanos = context.clock().nanos();
    }
  }

  @Override
  public boolean isHandedOverTo(Configuration next) {
    return holders.areWriteQuorumOf(next, quorums.apply(next));
  }

  @Override
  public Set<NodeId> silentAcceptors() {
    return writing == null ? new TreeSet<>() : writing.silent();
  }

  @Override
  public void onSuspected(Set<NodeId> peers) {
    suspected = peers;
    if (writing != null) {
      writing.onSuspected(peers);
    }
    if (reading != null && reading.awaitsAnyOf(peers)) {
      callReserveIf(reading.callReserve());
      reading.ask();
    } else if (writing != null && writing.asksSuspected()) {
      writing.onSilent();
    }
  }

  @Override
  public boolean isHeldUp() {
    return writing != null && writing.asksSuspected()
        && (reserveBytes > LIGHT_BYTES || writing.waitsForSuspected());
  }

  @Override
  public long room() {
    boolean free = writing == null || !writing.hasAuxiliaryProcess()
        || writing.isAllDecided() && reserveBytes <= LIGHT_BYTES;
    return free ? Long.MAX_VALUE : Math.min(UNDECIDED_BYTES, AUXILIARY_BYTES - reserveBytes);
  }

  @Override
  public void write(InstanceId instance, Value value) {
    writing.write(instance, value);
    if (writing.usesAuxiliaryProcess()) {
      reserveBytes += voteBytes(value);
    }
  }

  private long voteBytes(Value value) {
    return value.size() + voteOverhead;
  }

  @Override
  public void decided(InstanceId upTo) {
    if (writing != null) {
      writing.decided(upTo);
    }
    if (closed != null && !upTo.before(closed.last())) {
      closed = null;
    }
  }

  @Override
  public void confirm(long request) {
    reminder.start();
    writing.confirm(request);
  }

  @Override
  public boolean holdsLease() {
    if (writing != null) { // acceptors grant a lease only after the 1c
      lease.want();
    }
    return lease.holds();
  }

  @Override
  public boolean flush() {
    return writing != null && writing.flush();
  }

  @Override
  public void storeLost(NodeId id, Incarnation store) {
    if (!lost.add(id, store)) {
      return;
    }
    lease.again();
    if (reading != null && reading.fewerSuffice(lost)) {
      Phase1 phase = reading;
      forget();
      phase.startOver();
    } else if (writing != null) {
      writing.without(lost);
    }
  }

  @Override
  public void onReply(NodeId from, Reply reply) {
    nonVoters.onReply(from, reply);
    if (reply instanceof ReadLeaseGranted readLeaseGranted) {
      lease.onLeased(from, readLeaseGranted); // also valid for the following ballots of this leader
    } else if (reading != null && reply.ballot().equals(reading.ballot())) {
      onReadReply(from, reply);
    } else if (writing != null && reply.ballot().equals(writing.ballot())) {
      onWriteReply(from, reply);
    } else if (closed != null && reply.ballot().equals(closed.ballot())) {
      closed.onReply(from, reply); // a refusal of a ballot that has ended changes nothing
    }
  }

  private void onReadReply(NodeId from, Reply reply) {
    Phase1 phase = reading;
    if (reply instanceof Promise && from.equals(context.self())) {
      promised = reply.ballot();
    }
    if (reply instanceof Nack nack) {
      stop();
      phase.abort(nack.promised());
    } else if (reply instanceof Promise promise && phase.onPromise(from, promise)) {
      reminder.stop();
      phase.complete();
    }
  }

  private void onWriteReply(NodeId from, Reply reply) {
    Phase2 phase = writing;
    if (reply instanceof Nack nack) {
      if (phase.ballot().before(nack.promised())) { // otherwise it answers an old duplicate of a 1a
        stop();
        phase.abort(nack.promised());
      }
    } else {
      phase.onReply(from, reply);
      phase.addTo(holders);
      if (!phase.confirming()) {
        reminder.stop();
      }
      leaveReserve(phase);
    }
  }

  /**
   * Continues without the auxiliaries when all main acceptors answer again. Unless the auxiliaries
   * are filling up, it waits for large values, which the next 1c would send a second time.
   */
  private void leaveReserve(Phase2 phase) {
    if (callsReserve && phase == writing
        && context.clock().nanos() - calledNanos >= RESERVE_NANOS && phase.mainAcceptorsKeepUp()
        && !phase.asksSuspected()
        && (reserveBytes > LIGHT_BYTES || phase.unchosenBytes() < LinkWatch.LARGE_BYTES)) {
      callsReserve = false;
      phase.requestNextBallot();
    }
  }

  @Override
  public void stop() {
    forget();
    holders.clear();
    lease.end();
  }

  private void forget() {
    reminder.stop();
    reading = null;
    closed = null;
    if (writing != null) {
      writing.close();
      writing = null;
    }
  }

  private void remind() {
    if (reading != null) {
      callReserveIf(reading.called());
      reading.ask();
    } else if (writing != null) {
      writing.remind();
    }
  }
}
