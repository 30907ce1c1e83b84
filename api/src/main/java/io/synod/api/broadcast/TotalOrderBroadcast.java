package io.synod.api.broadcast;

import io.synod.api.effect.Snapshots;
import io.synod.api.event.BroadcastEvent;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.storage.DurableRecord;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/**
 * Total order broadcast (Deconstructing Paxos §3.4; figure 9): puts messages into batches, proposes
 * each batch in one instance, runs several instances at the same time, delivers the decided values
 * in order without gaps, and fetches missed decisions from peers. Loop thread only. An accepted
 * message is proposed in one instance only. The caller learns from the delivery that it was
 * decided; without a delivery the caller broadcasts it again, and the layer above drops duplicates.
 */
public interface TotalOrderBroadcast {
  /** What happened to a message. */
  enum SubmitResult {
    /** The message is queued or proposed. */
    ACCEPTED,
    /** This node does not lead now. */
    NOT_LEADER,
    /** Too many bytes or messages are waiting. */
    OVERLOADED,
    /** Another change of configuration came first or is not finished yet. */
    CHANGE_IN_PROGRESS
  }

  /**
   * toBroadcast(m): accepts a message if this node leads. Equal messages that wait at the same time
   * may be delivered only once.
   */
  SubmitResult broadcast(byte[] message);

  /**
   * As {@link #broadcast}, but the message is never delivered after the first instance of a later
   * leader. That holds if it is proposed only when all earlier instances are decided. So override
   * this if several instances can be in progress.
   */
  default SubmitResult broadcastFenced(byte[] message) {
    return broadcast(message);
  }

  /**
   * Proposes the configuration of the next era, alone in its instance. Refused unless this node
   * leads, its own era is the expected one and is active or may be replaced
   * ({@link io.synod.api.consensus.RoundBasedConsensus#mayReplacePendingEra}), and no other change
   * is running. If the eras are not decided in the log, the master is asked, and the leader's era
   * need not be active.
   */
  SubmitResult reconfigure(Reconfigure change);

  /**
   * Tells the other nodes how far this node has decided and which era it has recorded as active.
   */
  void report();

  /** Sends the same report to one node. */
  void reportTo(NodeId node);

  /** The last report of a peer; empty if there was none. */
  Optional<NodeProgress> progressOf(NodeId peer);

  /** Nanoseconds since the last report of a peer; empty if there was none. */
  OptionalLong sinceLastHeard(NodeId peer);

  /**
   * While {@code joining}, a node that is not a member receives decisions so that it can catch up.
   * Each call asks the node again how far it is.
   */
  void setJoining(NodeId node, boolean joining);

  /** The decisions known here may have been chosen in ballots up to this one. */
  Ballot highestDecidedBallot();

  /** Sets the receiver of the events, also of decided values; once, before the start. */
  void onEvent(Consumer<BroadcastEvent> receiver);

  /** Handles an event of the proposer. */
  void handle(ConsensusEvent event);

  /** The snapshot of {@link BroadcastEvent.SnapshotInstalled} is restored. */
  void snapshotRestored();

  /**
   * Learns no decision until it has installed a later snapshot of that peer, for which it asks with
   * {@link BroadcastMessage.FetchSnapshot}. Empty gives that up. Only while another node leads.
   *
   * @return false if that is not possible now; always, by default
   */
  default boolean continueFromSnapshotOf(Optional<NodeId> source) {
    return false;
  }

  /** The election reports that this node leads from now on, or no longer. */
  void lead(boolean leading);

  /** Whether this node leads and may propose now. */
  boolean leading();

  /**
   * The first instance that this node has proposed since it began to lead; empty until it is
   * delivered, and while this node does not lead. Each later leader has a higher one, because it
   * first learns everything that earlier leaders have decided.
   */
  Optional<InstanceId> leadingSince();

  /** All instances ≤ this are decided and known here. */
  InstanceId decided();

  /** All instances ≤ this are delivered. */
  InstanceId delivered();

  /** The first instance whose decision this node can still send to a peer. */
  InstanceId firstIndex();

  /** Replays one journal record, in order. The acceptor has already replayed it. */
  void recover(DurableRecord record);

  /**
   * Called after all records are replayed; the newest snapshot contains everything up to
   * {@code snapshot}.
   */
  void start(InstanceId snapshot);

  /** Persists how far the log is decided, so that a checkpoint may follow. */
  void markDecided();

  /** A snapshot up to {@code last} is complete, so these decisions need not be kept in memory. */
  void snapshotTaken(InstanceId last);

  /** A peer's message. */
  void onMessage(NodeId from, BroadcastMessage message);

  /**
   * This node's acceptor voted in {@code ballot}; the leader of that ballot says that everything up
   * to {@code decided} is decided.
   */
  void onDecisions(NodeId from, Ballot ballot, InstanceId decided);

  /**
   * For a linearizable read: reports {@link BroadcastEvent.ReadIndexAnswered} with an index that
   * covers everything acknowledged before the call, or -1 if this node does not lead.
   *
   * @param receiver receives the index; called by the node when it handles the event
   */
  void readIndex(LongConsumer receiver);

  /**
   * As {@link #readIndex}, but answers at once and without a message while this node holds a lease.
   * It also requests or renews the lease when that is due.
   */
  void readIndexUnderLease(LongConsumer receiver);

  /**
   * Answers with the last decided instance when all messages are decided that {@link #broadcast}
   * has accepted so far; with -1 if this node does not lead until then. The default does not wait,
   * so senders repeat their messages after a time-out.
   */
  default void afterAccepted(LongConsumer receiver) {
    receiver.accept(leading() ? decided().number() : -1);
  }

  /**
   * While {@code needed} is true, no decision is removed from memory that no snapshot contains,
   * also if the heap is short. Set once, before the recovery.
   */
  default void keepLogWhile(BooleanSupplier needed) {}

  /**
   * Sets what takes the delivered values. Set once, before the recovery. A broadcast that ignores
   * it stays correct, but its node does not vote while a snapshot of a peer is restored, or while
   * the state machine is far behind.
   */
  default void deliverTo(Receiver receiver) {}

  /**
   * Callers at other nodes are waiting for decisions. For some time this node therefore sends each
   * decision at once, instead of with the next proposal.
   */
  void awaited();

  /** Sets the source of the log time, which each entry contains. Set once, before the start. */
  void timeFrom(TimeSource source);

  /**
   * Proposes an entry without messages that contains the log time, unless other entries are being
   * proposed, which contain it too. Does nothing if this node does not lead.
   */
  void proposeLogTime();

  /**
   * Sets the source of the number of bytes that undecided values may have; further messages wait.
   * Set once, before the start.
   */
  void limitUndecided(LongSupplier bytes);

  /**
   * The network needs this many nanoseconds to a write quorum and back, without disks; 0 if that is
   * not known. An estimate for the timing of proposals, which is renewed about every second.
   */
  default void onRoundTrip(long nanos) {}

  /**
   * A chain of acceptors has just brought values, and this node lacks none before them. Later
   * values that peers have decided are probably on the same way, and need not be fetched yet.
   */
  default void onValuesRelayed() {}

  /**
   * Offers messages that carry several commands. Limits on the number of messages then count these
   * commands. Called once, before the start. By default each command has a message of its own.
   *
   * @param commands returns how many a message carries
   */
  default RunLimit acceptRuns(ToIntFunction<byte[]> commands) {
    return new RunLimit(1, 0);
  }

  /** A message with several commands may have so many of them, and so many bytes. */
  record RunLimit(int commands, long bytes) {}

  /** Ends a turn of the loop: proposes the queued messages and sends the messages that are due. */
  void endOfTurn();

  /** The state machine, which runs on another thread and may be slow. */
  interface Receiver {
    /**
     * About how many more bytes of values it takes now. While that is 0, decisions should be
     * learned but not delivered. Ask again at the end of each turn.
     */
    long room();

    /**
     * Whether a peer can send the values again that are not delivered yet, and have that size.
     * Otherwise they must be kept.
     */
    default boolean isAtPeer(long bytes) {
      return false;
    }

    /**
     * The snapshot of a peer has arrived. Commit it when {@code then} is called, on the loop and
     * perhaps within this call.
     */
    default void prepare(InstanceId last, Runnable then) {
      then.run();
    }

    /**
     * Restores the snapshot up to {@code last}, which {@link Snapshots#commitReceived} has just
     * made the newest, and runs {@code then} on the loop. Report {@link
     * BroadcastEvent.SnapshotInstalled} only then, unless {@code last} is delivered by that time.
     */
    void restore(InstanceId last, Runnable then);
  }

  /** Provides the time to write into the log. */
  interface TimeSource {
    /**
     * Result of {@link #write}: the time is not known yet, and messages wait until a later turn.
     */
    long UNKNOWN = -1;

    /**
     * The log time in milliseconds for an entry that is proposed now.
     *
     * @param first whether this node has just begun to lead; then everything that was proposed
     *     before its ballot is already delivered here
     */
    long write(boolean first);

    /**
     * Asked before the first entry is written: whether the time could jump between that entry and
     * an undecided entry of an earlier leader. Then such instances must be decided first.
     */
    default boolean couldJump() {
      return false;
    }
  }
}
