package io.synod.api.register;

import io.synod.api.event.RegisterEvent;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import java.util.Collections;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The round-based register of Deconstructing Paxos (§3.1; figures 5 and 12), for all instances of a
 * log at once, over a set of acceptors and a quorum system. The proposer calls it. One ballot at a
 * time: starting a higher one ends everything that waits for the lower one. Loop thread only.
 *
 * <p>A register chooses which acceptors it asks, and when, as long as an operation ends whenever a
 * quorum answers. An answer counts only if its store {@linkplain Configuration#votes votes}. Each
 * acceptor except the auxiliaries needs the 1c in the end, because a new store votes only then.
 *
 * <p>A later read may still find the value of a write that aborted: {@code write} is not atomic.
 */
public interface RoundBasedRegister {
  /** Sets the receiver of the results, once, before any other call. */
  void onEvent(Consumer<RegisterEvent> receiver);

  /**
   * read(k) for all instances ≥ {@code first}: asks a read quorum of {@code era} until it has
   * answered or an acceptor refuses, and reports {@link RegisterEvent.ReadEnded}; repeats the
   * request meanwhile. If k = 0 and this node's own
   * acceptor is in the configuration, the other acceptors are asked only when its promise is
   * durable; otherwise this node could use the same ballot again after a restart.
   */
  void read(Ballot ballot, Era era, Configuration configuration, InstanceId first);

  /**
   * Called when the read has succeeded, but its result shows that acceptors of another
   * configuration may have voted too: reads a quorum of that configuration in the same ballot. Then
   * the read ends again, with the answers of all acceptors.
   */
  void readConfiguration(Configuration configuration);

  /**
   * Phase 1c: tells the acceptors which values are safe; these count as written. Later writes
   * belong to this ballot and start right after them. If the ballot directly follows the current
   * one of the same leader, nothing more is written in the current one, but votes in it may still
   * be reported.
   *
   * @param opens whether the era of the 1c is not known to be active yet
   * @param confirmedByWriteQuorum whether a later leader may read this ballot and then continue in
   *     another era, without writing in this one. Then a read quorum cannot confirm the ballot,
   *     because two read quorums need not intersect, and a write quorum is needed.
   */
  void startBallot(Phase1c phase1c, boolean opens, boolean confirmedByWriteQuorum);

  /** write(k, v) for the next instance; several writes may run at the same time. */
  void write(InstanceId instance, Value value);

  /**
   * Everything ≤ {@code upTo} is decided: the next 2a may report that, and the values need not be
   * kept.
   */
  void decided(InstanceId upTo);

  /**
   * Asks a quorum whether the ballot is still the highest one, and reports
   * {@link RegisterEvent.LeadershipConfirmed}. This shows nothing about later eras that the log has
   * made.
   *
   * @param request the number of the request; a later request has a higher one, in all ballots
   */
  void confirm(long request);

  /**
   * Whether a write quorum has granted a lease that prevents every other proposer from leading now,
   * measured on this node's clock. The lease remains valid when the same leader starts its next
   * ballot in the same era. The call also requests or renews the lease when that is due; without
   * further calls the lease ends. {@link #stop} ends it too.
   */
  boolean holdsLease();

  /**
   * RECOVERED (figure 15): that store has lost its memory permanently, so none of its answers can
   * belong to an attempt that begins now. If such an attempt needs fewer answers, the current one
   * is repeated: a read returns {@link Phase1Outcome.Retry}, and a write asks for the next ballot
   * by {@link RegisterEvent.NextBallotNeeded}.
   *
   * @param lost the store, as configurations name it
   */
  default void storeLost(NodeId id, Incarnation lost) {}

  /**
   * Whether the era of the current ballot may be followed by {@code next} although it is not
   * active: a write quorum has stored a 1c of the era, and a write quorum of {@code next} has
   * everything below that 1c on disk. Auxiliaries never count for the latter.
   */
  default boolean isHandedOverTo(Configuration next) {
    return false;
  }

  /** The acceptors that have left repeated requests of the current write unanswered, in order. */
  default Set<NodeId> silentAcceptors() {
    return Collections.emptySet();
  }

  /**
   * From now on these peers are believed to have failed, so the register may call the auxiliaries
   * without a time-out. The hint may be wrong, and never names an auxiliary.
   */
  default void onSuspected(Set<NodeId> peers) {}

  /**
   * Whether requests wait, or will soon, until a {@linkplain #onSuspected suspected} acceptor
   * answers or loses its vote. Asked in every turn.
   */
  default boolean isHeldUp() {
    return false;
  }

  /**
   * How many bytes of commands may be undecided, so that auxiliary processes can take them;
   * {@link Long#MAX_VALUE} if the next value may have any size. Changes of members may be written
   * beyond it.
   */
  default long room() {
    return Long.MAX_VALUE;
  }

  /** Receives the answer of an acceptor. */
  void onReply(NodeId from, Reply reply);

  /**
   * Sends the writes of this turn; returns true if they carry the decisions. After false, the
   * layers above report the decisions themselves. So a register that leaves out acceptors should
   * return false: otherwise these learn only at the next report of progress.
   */
  boolean flush();

  /** Ends the ballot and the lease; nothing more is sent or reported. */
  void stop();
}
