package io.synod.register.proposer;

import io.synod.api.effect.Effects;
import io.synod.api.message.RegisterMessage.ConfirmLeadership;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.peers.retransmission.Retransmission;

/**
 * The progress of one acceptor in one ballot: which instances were sent and which are acknowledged.
 * Sends the 1c until it is stored; {@link Phase2} sends everything else. After some
 * time without an answer, sending starts again after the last acknowledged instance. An acceptor
 * that needs values which are no longer in memory receives nothing more until it has fetched the
 * decisions from a peer.
 */
final class AcceptorProgress {
  /** After this number of unanswered requests, the acceptor is not only slow. */
  static final int SILENT = 2;

  /** An acceptor that is behind by no more instances than this keeps up. */
  private static final long NEAR = 64;

  private final NodeId acceptor;
  private final Effects effects;
  /** How many instances may be sent and not acknowledged. */
  private final int maxAhead;
  private final StartBallot startBallot;
  private final boolean needsPrefix;
  private final Retransmission retransmission;
  private boolean stored;
  private boolean hasPrefix;
  private boolean probing;
  /** The values are repeated when it has answered a small request. */
  private boolean awaitsSign;
  /** It has voted since the last repetition, which therefore only asks for the prefix. */
  private boolean onlyPrefixIsLate;
  private int unanswered;
  private InstanceId acked;
  private InstanceId sent;
  private long confirmed;

  /**
   * With {@code needsPrefix}, repeats the 1c until the acceptor holds everything below it.
   *
   * @param retransmission its task must call {@link #resend}
   */
  AcceptorProgress(
      NodeId acceptor, Effects effects, StartBallot startBallot, boolean needsPrefix, int maxAhead,
      Retransmission retransmission) {
    this.maxAhead = maxAhead;
    this.acceptor = acceptor;
    this.effects = effects;
    this.startBallot = startBallot;
    this.needsPrefix = needsPrefix;
    this.acked = startBallot.phase1c().firstUndecided().plus(-1);
    this.sent = startBallot.phase1c().windowEnd();
    this.retransmission = retransmission;
  }

  void open() {
    sendPhase1c();
    retransmission.start();
  }

  void close() {
    retransmission.stop();
  }

  /** Requests need not wait for the proposer's disk. */
  private void sendPhase1c() {
    effects.sendNow(acceptor, startBallot);
  }

  NodeId acceptor() {
    return acceptor;
  }

  InstanceId acked() {
    return acked;
  }

  InstanceId sent() {
    return sent;
  }

  boolean stored() {
    return stored;
  }

  long confirmed() {
    return confirmed;
  }

  /** Whether the acceptor has stored the 1c and holds the decided prefix below it. */
  boolean hasPrefix() {
    return hasPrefix;
  }

  /** Whether it has not answered repeated requests. */
  boolean isSilent() {
    return unanswered >= SILENT;
  }

  /** Whether it has stored the 1c, and has voted since the last repetition. */
  boolean answers() {
    return stored && !probing;
  }

  /** Its unacknowledged values were lost at another acceptor, so it does not count as late. */
  void sendAgain() {
    sent = acked;
    retransmission.answered();
  }

  /** Whether it answers, and has voted for almost everything up to that instance. */
  boolean keepsUp(InstanceId decided) {
    return stored && unanswered == 0 && decided.minus(acked) <= NEAR;
  }

  /** The acceptor has stored the 1c, and with it the votes for its safe values. */
  void onStored(InstanceId durablePrefix) {
    stored = true;
    acked = InstanceId.max(acked, startBallot.phase1c().windowEnd());
    unanswered = 0;
    onlyPrefixIsLate = false;
    hasPrefix |= !durablePrefix.next().before(startBallot.phase1c().firstUndecided());
    retransmission.answered();
    endIfDone();
  }

  /**
   * Does not count as an answer to a write: otherwise frequent reads would prevent lost writes from
   * being repeated.
   */
  void onConfirmed(long round) {
    confirmed = Math.max(confirmed, round);
    if (awaitsSign) {
      awaitsSign = false;
      sent = acked;
    }
  }

  /** 2b, cumulative. A repeated one must not delay the repetition of lost writes either. */
  void onAccepted(InstanceId upTo) {
    boolean isNews = !stored || acked.before(upTo);
    onlyPrefixIsLate |= isNews && awaitsPrefix();
    if (isNews && !awaitsPrefix()) {
      retransmission.answered();
    } else {
      retransmission.peerAlive();
    }
    stored = true;
    awaitsSign = false;
    probing = false;
    unanswered = 0;
    acked = InstanceId.max(acked, upTo);
    sent = InstanceId.max(sent, acked);
    endIfDone();
  }

  /** A vote does not answer that question, so it must not put off its repetition. */
  private boolean awaitsPrefix() {
    return needsPrefix && !hasPrefix;
  }

  private void endIfDone() {
    if (stored && !acked.before(sent) && !awaitsPrefix()) {
      retransmission.stop();
    }
  }

  /** The values up to that instance were sent. */
  void onSent(InstanceId last) {
    sent = last;
    retransmission.start();
  }

  /**
   * Whether the values that it needs next are decided, and no longer held. It gets them by
   * catch-up, and says so once. If that message is lost, only a later 2a gets another answer.
   */
  boolean isLeftBehind(InstanceId firstHeld) {
    return stored && firstHeld.minus(sent) > 1;
  }

  /**
   * Whether more values may be sent. An acceptor that does not answer receives one message at a
   * time, and no values before it has stored the 1c: a store without a vote never does.
   */
  boolean open(InstanceId firstHeld) {
    InstanceId next = sent.next();
    return !next.before(firstHeld) && next.minus(acked) <= maxAhead
        && !(probing && (!stored || acked.before(sent)));
  }

  /** Until it votes, it counts as an acceptor that does not answer. */
  void probe() {
    probing = true;
  }

  /** No answer came in time. Returns true if the acceptor counts as silent from now on. */
  boolean resend() {
    if (onlyPrefixIsLate) {
      onlyPrefixIsLate = false;
      sendPhase1c();
      return false;
    }
    probe();
    if (!stored) {
      sendPhase1c();
      sent = startBallot.phase1c().windowEnd();
    } else if (acked.before(sent) && isSilent()) {
      // It may have lost its store, and would never answer. Copies of values would fill its link.
      awaitsSign = true;
      effects.sendNow(acceptor, new ConfirmLeadership(startBallot.ballot(), confirmed));
    } else {
      sent = acked;
    }
    if (stored && awaitsPrefix()) {
      sendPhase1c();
    }
    unanswered++;
    return unanswered == SILENT;
  }
}
