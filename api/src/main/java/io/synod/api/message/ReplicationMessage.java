package io.synod.api.message;

import io.synod.api.Internal;
import io.synod.api.MayGrow;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Messages of the replicated state machine: forwarded commands, read indices, clocks. Later
 * releases may add kinds.
 */
@MayGrow
public sealed interface ReplicationMessage extends Message {
  /** Encoded log entries for the leader to broadcast, in order. */
  record Forward(List<byte[]> entries) implements ReplicationMessage {
    /** Copies the list. */
    public Forward {
      entries = List.copyOf(entries);
    }

    @Override
    public long payloadBytes() {
      return Payloads.of(entries, entry -> entry.length);
    }
  }

  /**
   * The entries were refused: the receiver does not lead ({@code leader} does, if known), or it is
   * overloaded.
   */
  record ForwardRefused(Optional<NodeId> leader, boolean overloaded)
      implements ReplicationMessage {}

  /**
   * Asks the leader to answer when all entries are decided that it has accepted before. A node that
   * does not lead gives no answer.
   *
   * @param nanos the monotonic clock of the sender
   */
  record AwaitForwarded(long nanos) implements ReplicationMessage {}

  /** The answer: an entry that was forwarded before {@code nanos} is up to that index, or lost. */
  record ForwardedDecided(long nanos, InstanceId index) implements ReplicationMessage {}

  /**
   * A message about a command that an operator wants all replicas to skip, because none can apply
   * it.
   *
   * @param index position of the command in the instance
   */
  record Skip(InstanceId instance, int index, SkipStatus status) implements ReplicationMessage {
    /** The state of the command at the sender. Later releases may add kinds. */
    @MayGrow
    public enum SkipStatus {
      /** The sender wants to skip the command, and asks for the state at the receiver. */
      WANTED,
      /**
       * The sender has not applied the command, and waits until the log says whether to skip it.
       */
      WAITS,
      /** The sender has applied the command. */
      APPLIED,
      /** The log says that the command is skipped. */
      SKIPPED
    }
  }

  /** Asks the leader for an index that a linearizable read has to wait for. */
  record ReadIndex(long request) implements ReplicationMessage {}

  /** Asks the leader for such an index under its lease, if it holds one. */
  record LeaseReadIndex(long request) implements ReplicationMessage {}

  /**
   * Asks a replica for its clocks; the answer repeats {@code nanos}, the monotonic clock of the
   * sender.
   */
  record RequestTime(long nanos) implements ReplicationMessage {}

  /**
   * The clocks of the sender. {@code LogClock} explains how the last three values are used.
   *
   * @param asked {@code nanos} of the request; 0 if there was none
   * @param wallMillis its wall clock
   * @param entryMillis log time of the newest entry that it has seen
   * @param ageNanos the least time since that entry was written; -1 if the sender has restarted
   *     and does not know it; -2 if it does not know either how far the log time is from its clock
   * @param shownMillis the current log time, if the sender's wall clock was right while it was
   *     stopped
   */
  record TimeReply(
      long asked, long wallMillis, long entryMillis, long ageNanos, long shownMillis)
      implements ReplicationMessage {}

  /** The index: no later instance had been acknowledged when the request arrived. */
  record ReadIndexReply(long request, InstanceId index) implements ReplicationMessage {}

  /**
   * The latest version of the log format that the sender can read. With {@code asks}, the receiver
   * answers with its own.
   */
  record LogFormat(int version, boolean asks) implements ReplicationMessage {}

  /**
   * Up to this level, the sender lets the log rise without an operator. With {@code asks}, the
   * receiver answers with its own.
   */
  record AllowedLevel(int level, boolean asks) implements ReplicationMessage {}

  /**
   * The sender's state machine is behind its log, or takes a snapshot. Repeated while that lasts,
   * and sent once more when it has ended.
   */
  record MachineReport(boolean lags, boolean takesSnapshot) implements ReplicationMessage {}

  /**
   * How far the sender's state machine is. Sent with each {@link MachineReport} of a lag, and to a
   * node that asks for the progress.
   *
   * @param lagNanos for how long its oldest decision or query has waited
   * @hidden
   */
  @Internal
  record MachineProgress(InstanceId applied, long lagNanos) implements ReplicationMessage {}

  /** An operator asks the leader to raise the log to this level. */
  record RaiseLevel(int level) implements ReplicationMessage {}

  /** Messages that compare the results of commands. Later releases may add kinds. */
  @MayGrow
  sealed interface ResultsMessage extends ReplicationMessage {}

  /**
   * The sum of the hashes of all results, rejections and events in these instances.
   *
   * @param run a random number for each start of the sender, because a replay may give others
   */
  record ResultSum(long run, InstanceId after, InstanceId upTo, long sum)
      implements ResultsMessage {}

  /** Results in these instances differ: asks for their hashes. */
  record RequestResults(InstanceId after, InstanceId upTo) implements ResultsMessage {}

  /** The first instances after {@code after} that have results. The sender has no earlier ones. */
  record ResultList(InstanceId after, List<Hashes> instances) implements ResultsMessage {
    /** Copies the list. */
    public ResultList {
      instances = List.copyOf(instances);
    }

    /** The hash of one instance, and two bytes of that of each of its first entries. */
    public record Hashes(InstanceId instance, long sum, byte[] entries) {}
  }

  /** The snapshot for a {@code FetchSnapshot} is being taken, unless there is a {@code refusal}. */
  record SnapshotPending(String refusal) implements ReplicationMessage {}

  /**
   * Asks for the applied values of the change feed that follow {@code after}, up to {@code upTo}.
   *
   * @param fromFiles whether the sender has room for more than the receiver keeps in memory
   */
  record FetchFeed(InstanceId after, InstanceId upTo, boolean fromFiles)
      implements ReplicationMessage {}

  /**
   * The answer: the oldest of the wanted values that the sender still has, consecutive, and each as
   * in a log file. Empty if it has none.
   */
  record FeedPart(InstanceId after, List<byte[]> values) implements ReplicationMessage {
    /** Copies the list. */
    public FeedPart {
      values = List.copyOf(values);
    }

    @Override
    public long payloadBytes() {
      return Payloads.of(values, value -> value.length);
    }
  }

  /** Asks a replica for the hash that an entry of that instance has made it compute. */
  record RequestStateHash(InstanceId instance) implements ReplicationMessage {}

  /**
   * The answer to {@link RequestStateHash}.
   *
   * @param version of the application, if there is a hash; otherwise empty
   * @param text the hash, or why there is none; otherwise empty
   */
  record StateHash(InstanceId instance, HashStatus status, String version, String text)
      implements ReplicationMessage {
    /** How far the sender is. Later releases may add kinds. */
    @MayGrow
    public enum HashStatus {
      /** It has not applied the instance yet. */
      BEHIND,
      /** It is computing the hash. */
      HASHING,
      /** It has the hash. */
      DONE,
      /** It will never have this hash. */
      NONE
    }
  }
}
