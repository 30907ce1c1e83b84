package io.synod.register.proposer;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.event.RegisterEvent;
import io.synod.api.event.RegisterEvent.BallotStored;
import io.synod.api.event.RegisterEvent.Chosen;
import io.synod.api.event.RegisterEvent.NextBallotNeeded;
import io.synod.api.event.RegisterEvent.PrefixDurable;
import io.synod.api.event.RegisterEvent.WriteAborted;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.ConfirmLeadership;
import io.synod.api.message.RegisterMessage.LeadershipConfirmed;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.liveness.LinkWatch;
import io.synod.peers.retransmission.Retransmission;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Phase 2, write(k, v), for consecutive instances of one ballot, after the 1c of the ballot
 * (figures 5 and 12; Phase2a of PCon): sends the values to each acceptor, and finds the last
 * instance that a write quorum has acknowledged.
 */
final class Phase2 {
  private static final FixedLimit RUN_COUNT = new FixedLimit(256, 2);
  private static final FixedLimit MAX_AHEAD = new FixedLimit(4096, 32);
  private static final long RUN_BYTES = 1L << 20;
  private static final FixedLimit COMPACT_AT = new FixedLimit(1024, 8);
  /** Copies of a 1c that no quorum waits for take at most 5 kB a second. */
  private static final long IDLE_NANOS_PER_BYTE = 200_000;

  private final Phase1c phase1c;
  private final boolean opens;
  private final boolean confirmedByWriteQuorum;
  private final Effects effects;
  private final Clock clock;
  private final long phase1cPauseNanos;
  private final QuorumSystem quorums;
  private final Consumer<RegisterEvent> events;
  private final long streamBytes;
  private final int runCount;
  private final int compactAt;
  private final Map<NodeId, AcceptorProgress> acceptors = new LinkedHashMap<>();
  /** In the order of the quorum system; null for acceptors in reserve. */
  private final AcceptorProgress[] byIndex;
  /** The same without the reserve. */
  private final AcceptorProgress[] streams;
  private final long[] acked;
  private final Chain chain;
  /** The values that may have to be sent (again). Those before index {@code head} are removed. */
  private final ArrayList<Value> values = new ArrayList<>();
  private int head;
  /** The instance of the value at index {@code head}. */
  private long firstInstance;
  /** The instance behind the last value. */
  private InstanceId next;
  private long valueBytes;
  private final boolean hasReserve;
  /** They would drop a large 1c, and then fetch its values. So they get it only if needed. */
  private final Set<NodeId> spared = new TreeSet<>();
  private final boolean hasAuxiliaryProcess;
  /** The requests for a confirmation that no quorum has answered; only the last one of a turn. */
  private final ArrayDeque<Confirm> confirms = new ArrayDeque<>();
  private boolean mustAskConfirm;
  private Set<NodeId> suspected = new TreeSet<>();
  /** How often these requests were repeated since a quorum has answered one. */
  private int unconfirmed;
  private InstanceId decided;
  private InstanceId chosenUpTo;
  private InstanceId flushed;
  private boolean settled;
  private boolean activated;
  private boolean toldSilent;

  /**
   * The parameters of a new ballot.
   *
   * @param startBallot its 1c
   * @param opens whether the era of the 1c is not known to be active yet
   * @param confirmedByWriteQuorum whether a read quorum is not enough to confirm the ballot
   * @param reserve acceptors that receive no messages in this ballot
   * @param withoutVote acceptors that would probably drop the 1c
   */
  record BallotStart(
      StartBallot startBallot, boolean opens, boolean confirmedByWriteQuorum,
      Set<NodeId> reserve, Set<NodeId> withoutVote) {}

  /** Each request has its own time: the echo of an earlier probe does not show that it is lost. */
  private record Confirm(long round, long askedNanos) {}

  Phase2(
      BallotStart ballotStart, NodeContext context, QuorumSystem quorums,
      Consumer<RegisterEvent> events,
      Function<Runnable, Retransmission> retransmissions, ChainOrder order) {
    this.phase1c = ballotStart.startBallot().phase1c();
    this.opens = ballotStart.opens();
    this.runCount = RUN_COUNT.in(context.settings());
    this.compactAt = COMPACT_AT.in(context.settings());
    this.effects = context.effects();
    this.clock = context.clock();
    this.phase1cPauseNanos = ballotStart.startBallot().payloadBytes() * IDLE_NANOS_PER_BYTE;
    this.quorums = quorums;
    this.events = events;
    this.confirmedByWriteQuorum = ballotStart.confirmedByWriteQuorum();
    this.streamBytes = context.settings().get(RegisterSettings.STREAM_BYTES);
    this.chain = new Chain(context, order, acceptors);
    this.firstInstance = phase1c.firstUndecided().number();
    this.decided = phase1c.firstUndecided().plus(-1);
    this.chosenUpTo = decided;
    this.next = phase1c.firstUndecided();
    phase1c.safeValues().forEach(value -> write(next, value));
    this.flushed = next;
    byIndex = new AcceptorProgress[quorums.acceptors().size()];
    for (int i = 0; i < byIndex.length; i++) {
      NodeId id = quorums.acceptors().get(i);
      if (!ballotStart.reserve().contains(id)) {
        boolean needsPrefix = opens && !phase1c.configuration().isAuxiliary(id);
        byIndex[i] = new AcceptorProgress(id, effects, ballotStart.startBallot(), needsPrefix,
            MAX_AHEAD.in(context.settings()),
            retransmissions.apply(() -> resendTo(id))
                .unless(sent -> mayWait(id, sent) || chain.isOnItsWayTo(id)
                    || effects.links().isUnderWay(id, sent)));
        acceptors.put(id, byIndex[i]);
      }
    }
    ballotStart.withoutVote().stream().filter(acceptors::containsKey)
        .forEach(id -> acceptors.get(id).probe());
    if (ballotStart.startBallot().payloadBytes() >= LinkWatch.LARGE_BYTES) {
      spared.addAll(ballotStart.withoutVote());
    }
    streams = acceptors.values().toArray(AcceptorProgress[]::new);
    acked = new long[byIndex.length];
    hasReserve = !ballotStart.reserve().isEmpty();
    hasAuxiliaryProcess = phase1c.configuration().members().stream()
        .anyMatch(member -> member.role() == Role.AUXILIARY && member.isProcess());
  }

  Ballot ballot() {
    return phase1c.ballot();
  }

  boolean isOf(Era era) {
    return phase1c.era().equals(era);
  }

  /** Whether an acceptor did not answer for a longer time. */
  boolean toldSilent() {
    return toldSilent;
  }

  void open() {
    acceptors.forEach((id, stream) -> {
      if (!spared.contains(id)) {
        stream.open();
      }
    });
    callSparedIfNeeded();
  }

  /** A store of a new cluster may have got its vote since its 1b. */
  private void callSparedIfNeeded() {
    if (!spared.isEmpty() && !doesWriteQuorumAnswer()) {
      spared.stream().filter(acceptors::containsKey).forEach(id -> acceptors.get(id).open());
      spared.clear();
    }
  }

  private boolean doesWriteQuorumAnswer() {
    return quorums.isWriteQuorum(acceptorsWhere(stream -> !stream.isSilent()
        && !spared.contains(stream.acceptor()) && !suspected.contains(stream.acceptor())));
  }

  /** Without these, an acceptor may be needed whose 1c could wait so far. */
  void onSuspected(Set<NodeId> peers) {
    suspected = peers;
    peers.forEach(chain::breakAt);
  }

  /** Whether the next copy of the 1c can wait. The acceptor may need its link to catch up. */
  private boolean mayWait(NodeId acceptor, long sentNanos) {
    AcceptorProgress stream = acceptors.get(acceptor);
    return clock.nanos() - sentNanos < phase1cPauseNanos && (stream.stored()
        ? activated && !stream.acked().before(stream.sent())
        : stream.isSilent() && doesWriteQuorumAnswer());
  }

  void close() {
    acceptors.values().forEach(AcceptorProgress::close);
  }

  private void resendTo(NodeId acceptor) {
    chain.breakAt(acceptor);
    if (acceptors.get(acceptor).resend()) {
      callSparedIfNeeded();
      onSilent();
    }
    skipGapsIfNeeded();
  }

  /**
   * A passive acceptor cannot fetch the values that it has missed, and skips them by itself only if
   * all processes have them. The 1c of another ballot begins after the gap.
   */
  private void skipGapsIfNeeded() {
    if (doesWriteQuorumAnswer() && !quorums.isWriteQuorum(
        acceptorsWhere(stream -> !stream.isSilent() && !hasGap(stream)))) {
      requestNextBallot();
    }
  }

  private boolean hasGap(AcceptorProgress stream) {
    return stream.acked().next().number() < firstInstance
        && phase1c.configuration().member(stream.acceptor()).orElseThrow().role() == Role.PASSIVE;
  }

  /** Whether a suspected acceptor takes part in this ballot. */
  boolean asksSuspected() {
    return !suspected.isEmpty() && !Collections.disjoint(suspected, acceptors.keySet());
  }

  /** Whether a request is open that cannot complete without a suspected acceptor. */
  boolean waitsForSuspected() {
    return (!settled || opens && !activated || chosenUpTo.before(last()) || confirming())
        && !hasReserve && !quorums.isWriteQuorum(
            acceptorsWhere(stream -> !suspected.contains(stream.acceptor())));
  }

  /** An acceptor does not answer: asks for a ballot with those in reserve, if there are any. */
  void onSilent() {
    if (hasReserve && !toldSilent) {
      toldSilent = true;
      events.accept(new NextBallotNeeded(ballot()));
    }
  }

  /** Whether all acceptors except the auxiliaries answer, and have almost all values. */
  boolean mainAcceptorsKeepUp() {
    Set<NodeId> auxiliaries = phase1c.configuration().auxiliaries();
    return acceptors.entrySet().stream().allMatch(entry ->
        auxiliaries.contains(entry.getKey()) || entry.getValue().keepsUp(chosenUpTo));
  }

  /** The size of the values that the 1c of a next ballot would carry again. */
  long unchosenBytes() {
    int from = head + (int) Math.max(0, chosenUpTo.next().number() - firstInstance);
    return values.subList(from, values.size()).stream().mapToLong(Value::size).sum();
  }

  void requestNextBallot() {
    events.accept(new NextBallotNeeded(ballot()));
  }

  void abort(Ballot higher) {
    events.accept(new WriteAborted(ballot(), higher));
  }

  /** The last instance written in this ballot. */
  InstanceId last() {
    return next.plus(-1);
  }

  /** Adds the value of the next instance; {@link #flush} sends it. */
  void write(InstanceId instance, Value value) {
    Invariant.check(instance.equals(next), "write at %s, next is %s", instance, next);
    values.add(value);
    next = instance.next();
    valueBytes += value.size();
  }

  void decided(InstanceId upTo) {
    decided = InstanceId.max(decided, upTo);
    long done = decided.number();
    if (valueBytes < streamBytes) {
      for (AcceptorProgress stream : streams) {
        done = Math.min(done, stream.acked().number());
      }
    }
    removeBefore(done + 1);
  }

  private void removeBefore(long instance) {
    while (firstInstance < instance && head < values.size()) {
      valueBytes -= values.set(head, null).size();
      head++;
      firstInstance++;
    }
    if (head > compactAt && head > values.size() / 2) {
      values.subList(0, head).clear();
      head = 0;
    }
  }

  /**
   * Sends each acceptor the values that it has not been sent; acceptors with equal progress get the
   * same message. Returns whether these messages tell the decisions in time.
   */
  boolean flush() {
    boolean grown = flushed.before(next);
    if (grown && (!opens || activated)) { // before, acceptors may not know each other's addresses
      sendAlongChain();
    }
    flushed = next;
    Accept last = null;
    for (AcceptorProgress stream : streams) {
      if (stream.isLeftBehind(InstanceId.of(firstInstance)) && head < values.size()
          && !spared.contains(stream.acceptor())) {
        effects.sendNow(
            stream.acceptor(), new Accept(ballot(), last(), valuesFrom(last()), decided));
        stream.onSent(last());
      }
      while (sendable(stream)) {
        InstanceId from = stream.sent().next();
        if (last == null || !last.first().equals(from)) {
          last = new Accept(ballot(), from, valuesFrom(from), decided);
        }
        effects.sendNow(stream.acceptor(), last);
        stream.onSent(last.last());
      }
    }
    if (mustAskConfirm) {
      mustAskConfirm = false;
      askConfirm();
    }
    return grown && !chain.holdsUpDecisions();
  }

  /** Only new values take the chain, and only to acceptors that were sent all earlier ones. */
  private void sendAlongChain() {
    while (flushed.before(next)) {
      List<NodeId> route = chain.route(stream -> stream.answers() && sendable(stream)
          && stream.sent().next().equals(flushed) && !suspected.contains(stream.acceptor()));
      if (route.isEmpty()) {
        return;
      }
      Accept accept = new Accept(ballot(), flushed, valuesFrom(flushed), decided);
      chain.send(accept, route);
      flushed = accept.last().next();
    }
  }

  /** As many values as one message should contain. */
  private List<Value> valuesFrom(InstanceId from) {
    int at = head + (int) (from.number() - firstInstance);
    if (at == values.size() - 1) {
      return List.of(values.get(at));
    }
    List<Value> run = new ArrayList<>();
    long bytes = 0;
    while (at < values.size() && run.size() < runCount && bytes < RUN_BYTES) {
      Value value = values.get(at++);
      bytes += value.size();
      run.add(value);
    }
    return run;
  }

  /** If fewer acknowledgements are enough now, asks for the next ballot, which will count them. */
  void without(RecoveredProcesses lost) {
    if (quorums.excluding(lost.in(phase1c.configuration())) != quorums) {
      events.accept(new NextBallotNeeded(ballot()));
    }
  }

  private boolean sendable(AcceptorProgress stream) {
    return next.minus(stream.sent()) > 1 && stream.open(InstanceId.of(firstInstance))
        && !spared.contains(stream.acceptor());
  }

  void onReply(NodeId from, Reply reply) {
    AcceptorProgress stream = acceptors.get(from);
    // An acceptor that has stored the 1c has checked that an initial member is the first store of
    // its id.
    boolean votes = phase1c.configuration().votes(from, reply.incarnation(), true);
    if (stream == null || !votes) {
      return;
    }
    if (reply instanceof Accepted accepted) {
      onAccepted(stream, accepted);
    } else if (reply instanceof BallotStarted ballotStarted) {
      stream.onStored(ballotStarted.durablePrefix());
      reportChosen();
      reportDurablePrefix();
    } else if (reply instanceof LeadershipConfirmed leadershipConfirmed) {
      stream.onConfirmed(leadershipConfirmed.round());
      completeConfirms();
    }
  }

  /** ackWRITE: everything that a write quorum has acknowledged is chosen. */
  private void onAccepted(AcceptorProgress stream, Accepted accepted) {
    if (!accepted.upTo().before(next)) {
      return; // it knows decisions beyond this ballot, so a higher ballot exists
    }
    stream.onAccepted(accepted.upTo());
    chain.advance();
    reportChosen();
    if (hasGap(stream)) {
      skipGapsIfNeeded();
    }
  }

  private void reportChosen() {
    for (int i = 0; i < byIndex.length; i++) {
      acked[i] = byIndex[i] != null && byIndex[i].stored() ? byIndex[i].acked().number() : 0;
    }
    InstanceId reached = InstanceId.of(quorums.quorumWatermark(acked));
    if (chosenUpTo.before(reached)) {
      chosenUpTo = reached;
      events.accept(new Chosen(ballot(), reached));
    }
    if (!settled && !reached.before(phase1c.windowEnd()) && storedByWriteQuorum()) {
      settled = true;
      events.accept(new BallotStored(ballot()));
    }
  }

  /**
   * An era becomes active only when a write quorum of its own acceptors holds everything below its
   * first 1c.
   */
  private void reportDurablePrefix() {
    if (opens && !activated && quorums.isWriteQuorum(withPrefix())) {
      activated = true;
      events.accept(new PrefixDurable(ballot()));
    }
  }

  /** Auxiliaries keep no log, whatever they report. */
  private Set<NodeId> withPrefix() {
    Set<NodeId> holders = acceptorsWhere(AcceptorProgress::hasPrefix);
    holders.removeAll(phase1c.configuration().auxiliaries());
    return holders;
  }

  /** Adds the acceptors that hold everything below the 1c, once a write quorum has stored it. */
  void addTo(PrefixHolders holders) {
    if (!opens || activated) {
      holders.clear();
    } else if (storedByWriteQuorum()) {
      holders.add(phase1c, withPrefix());
    }
  }

  /** The acceptors that have not answered repeated requests. */
  Set<NodeId> silent() {
    return acceptorsWhere(AcceptorProgress::isSilent);
  }

  /** Whether an auxiliary process votes in this ballot. */
  boolean usesAuxiliaryProcess() {
    return hasAuxiliaryProcess && !hasReserve;
  }

  /** Whether an auxiliary process votes in this ballot, or may have to in the next one. */
  boolean hasAuxiliaryProcess() {
    return hasAuxiliaryProcess;
  }

  boolean isAllDecided() {
    return !decided.before(last());
  }

  private boolean storedByWriteQuorum() {
    return quorums.isWriteQuorum(acceptorsWhere(AcceptorProgress::stored));
  }

  private Set<NodeId> acceptorsWhere(Predicate<AcceptorProgress> wanted) {
    Set<NodeId> found = new TreeSet<>();
    acceptors.forEach((id, stream) -> {
      if (wanted.test(stream)) {
        found.add(id);
      }
    });
    return found;
  }

  void confirm(long request) {
    if (mustAskConfirm) {
      confirms.removeLast(); // one message of this turn is enough for both
    }
    confirms.add(new Confirm(request, clock.nanos()));
    mustAskConfirm = true;
  }

  /** Repeats the request if an answer may have been lost; called by the register's timer. */
  void remind() {
    if (confirms.isEmpty()) {
      return;
    }
    if (!mustAskConfirm) {
      askConfirm();
    }
    if (!isUnderWay(confirms.getFirst())) {
      // From now on the copy counts, which may have to wait behind a large value.
      confirms.addFirst(new Confirm(confirms.removeFirst().round(), clock.nanos()));
      if (++unconfirmed == AcceptorProgress.SILENT) {
        onSilent(); // without writes, nothing else would call the acceptors in reserve
      }
    }
  }

  private boolean isUnderWay(Confirm request) {
    return acceptorsWhere(stream -> stream.confirmed() < request.round()).stream()
        .allMatch(id -> effects.links().isUnderWay(id, request.askedNanos()));
  }

  boolean confirming() {
    return !confirms.isEmpty();
  }

  private void askConfirm() {
    ConfirmLeadership request = new ConfirmLeadership(ballot(), confirms.getLast().round());
    acceptors.keySet().forEach(acceptor -> effects.sendNow(acceptor, request));
  }

  private void completeConfirms() {
    while (!confirms.isEmpty() && confirmedByQuorum(confirms.getFirst().round())) {
      unconfirmed = 0;
      events.accept(new RegisterEvent.LeadershipConfirmed(confirms.removeFirst().round()));
    }
  }

  /**
   * Before another leader can decide anything in this era, it needs a read quorum and a write
   * quorum. One of them shares an acceptor with the quorum that confirms. The proposer does not ask
   * if the log may have made a later era.
   */
  private boolean confirmedByQuorum(long atLeast) {
    Set<NodeId> those = acceptorsWhere(stream -> stream.confirmed() >= atLeast);
    return quorums.isWriteQuorum(those)
        || !confirmedByWriteQuorum && quorums.isReadQuorum(those);
  }
}
