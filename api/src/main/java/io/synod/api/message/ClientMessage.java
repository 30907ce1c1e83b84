package io.synod.api.message;

import io.synod.api.MayGrow;
import io.synod.api.log.AppliedCommand;
import io.synod.api.log.Position;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Messages between a client and the node that it is connected to.
 * <pre>
 * client --- OpenSession ---&gt; node --- SessionOpened ---&gt;
 * client --- Submit --------&gt; node --- Result | Results | Refusal --&gt;
 * client --- Query ---------&gt; node --- QueryResult | Refusal --&gt;
 * client --- ReadLog -------&gt; node --- LogResult | Refusal --&gt;
 * new node - Join ----------&gt; node --- Joining (repeated) --&gt;
 * client --- Ping ----------&gt; node --- Pong | Working | Stalled | Refusal --&gt;
 * </pre>
 *
 * <p>A host answers the greeting with {@link Hosts}. The client then opens a channel for each
 * group, which stands for a connection to one replica and carries the messages above.
 * <pre>
 * client --- OpenChannel ---&gt; host --- ChannelState --&gt;
 * client --- InChannel -----&gt; host --- InChannel | ChannelState --&gt;
 * client --- CloseChannel --&gt; host
 * </pre>
 *
 * <p>Later releases may add kinds.
 */
@MayGrow
public sealed interface ClientMessage {
  /** The size that limits count for a message without content. */
  long BASE_SIZE = 64;

  /** The approximate size in memory and on the network, in bytes. */
  default long size() {
    return BASE_SIZE;
  }

  /**
   * The message that a transport sends instead if this one is larger than its frames, so that the
   * other side does not wait forever; empty if there is none.
   */
  default Optional<ClientMessage> withoutContent(String why) {
    return Optional.empty();
  }

  /**
   * The answer to this request if it is larger than the frames of the transport and therefore
   * cannot be sent; empty for messages that are always small. It needs {@link #withContent}.
   */
  default Optional<Refusal> refusal(String why) {
    return Optional.empty();
  }

  /** The message itself, or the one in its channel. Roles apply to this one. */
  default ClientMessage content() {
    return this;
  }

  /** {@code other}, in the channel of this message if it has one. For answers of a transport. */
  default ClientMessage withContent(ClientMessage other) {
    return other;
  }

  /** Asks for a new session. The answer repeats {@code nonce}, also after a retry. */
  record OpenSession(long nonce) implements ClientMessage {}

  /** The session is open in the replicated state. */
  record SessionOpened(long nonce, long session) implements ClientMessage {}

  /**
   * The commands {@code sequence}, {@code sequence + 1}, … of the session. The client has received
   * all results below {@code answered}, so the nodes may delete them. Without commands, it
   * withdraws the command {@code sequence}, in reply to a {@link Refusal#forFullDisk}.
   */
  record Submit(long session, long sequence, long answered, List<byte[]> commands)
      implements ClientMessage {
    /** Copies the list. */
    public Submit {
      commands = List.copyOf(commands);
    }

    @Override
    public long size() {
      long size = BASE_SIZE;
      for (int i = 0; i < commands.size(); i++) {
        size += commands.get(i).length;
      }
      return size;
    }

    @Override
    public Optional<Refusal> refusal(String why) {
      return Optional.of(new Refusal(Refusal.Kind.INVALID, session, sequence, why));
    }
  }

  /**
   * The result of a command that the log has decided: {@link Outcome.Applied},
   * {@link Outcome.ResultDropped} or {@link Outcome.Rejected}.
   */
  record Result(long session, long sequence, Outcome outcome) implements ClientMessage {
    @Override
    public long size() {
      return BASE_SIZE + (outcome instanceof Outcome.Applied applied ? applied.result().length : 0);
    }

    @Override
    public Optional<ClientMessage> withoutContent(String why) {
      return outcome instanceof Outcome.Applied applied
          ? Optional.of(new Result(
              session, sequence, new Outcome.ResultDropped(applied.instance(), why)))
          : Optional.empty();
    }
  }

  /**
   * The commands {@code sequence}, {@code sequence + 1}, … were applied in one instance, with these
   * results. A node sends only short results in this way, and only so many that they fit into a
   * frame of 4,096 bytes.
   */
  record Results(long session, long sequence, InstanceId instance, List<byte[]> results)
      implements ClientMessage {
    /** Copies the list. */
    public Results {
      results = List.copyOf(results);
    }

    /** The result at this index, as a message of its own. */
    public Result at(int index) {
      return new Result(
          session, sequence + index, new Outcome.Applied(instance, results.get(index)));
    }

    /** As much as the single messages. */
    @Override
    public long size() {
      long size = 0;
      for (int i = 0; i < results.size(); i++) {
        size += BASE_SIZE + results.get(i).length;
      }
      return size;
    }

    /** The message itself, because a reason in place of each result would be no shorter. */
    @Override
    public Optional<ClientMessage> withoutContent(String why) {
      return Optional.of(this);
    }
  }

  /** A read; {@code minIndex} is used for stale reads only. */
  record Query(long request, ReadMode mode, InstanceId minIndex,
      byte[] query) implements ClientMessage {
    @Override
    public long size() {
      return BASE_SIZE + query.length;
    }

    @Override
    public Optional<Refusal> refusal(String why) {
      return Optional.of(new Refusal(Refusal.Kind.INVALID, 0, request, why));
    }
  }

  /** The answer to a query; it shows the state at {@code index}. */
  record QueryResult(long request, InstanceId index, byte[] result) implements ClientMessage {
    @Override
    public long size() {
      return BASE_SIZE + result.length;
    }

    @Override
    public Optional<ClientMessage> withoutContent(String why) {
      return Optional.of(new Refusal(Refusal.Kind.INVALID, 0, request, why));
    }
  }

  /** A read of the log. Only for a node that answers pings with more than {@link Pong}. */
  record ReadLog(long request, Position after, int maxBytes) implements ClientMessage {
    @Override
    public long size() {
      return BASE_SIZE + after.cluster().length();
    }

    @Override
    public Optional<Refusal> refusal(String why) {
      return Optional.of(new Refusal(Refusal.Kind.INVALID, 0, request, why));
    }
  }

  /**
   * The answer to {@link ReadLog}. All its positions are of one cluster.
   *
   * @param truncated whether the wanted commands are gone, and the log begins at {@code next}
   */
  record LogResult(long request, boolean truncated, Position next, List<AppliedCommand> commands)
      implements ClientMessage {
    /** Copies the list. */
    public LogResult {
      commands = List.copyOf(commands);
    }

    @Override
    public long size() {
      return BASE_SIZE + commands.stream().mapToLong(AppliedCommand::size).sum();
    }

    @Override
    public Optional<ClientMessage> withoutContent(String why) {
      return Optional.of(new Refusal(Refusal.Kind.INVALID, 0, request, why));
    }
  }

  /**
   * The reason why a request was refused; {@code about} is its sequence, nonce or request number.
   */
  record Refusal(Kind kind, long session, long about, String reason) implements ClientMessage {
    /**
     * The disk or the heap is full: no command of that message was taken, and the first may be
     * withdrawn.
     */
    public static Refusal forFullDisk(Submit submit, String reason) {
      return new Refusal(Kind.OVERLOADED, submit.session(), submit.sequence(),
          reason + KnownError.NO_SPACE.words());
    }

    /** Whether {@link #forFullDisk} has made it. */
    public boolean isForFullDisk() {
      return kind == Kind.OVERLOADED && KnownError.of(reason) == KnownError.NO_SPACE;
    }

    @Override
    public long size() {
      return BASE_SIZE + reason.length();
    }

    /**
     * Says that the session has expired, and that no copy of command {@code sequence} or of a later
     * one has taken effect or ever will. {@code about} is the negated sequence.
     */
    public static Refusal expiredBefore(long session, long sequence) {
      return new Refusal(Kind.SESSION_EXPIRED, session, -sequence,
          "the session has expired before command " + sequence);
    }

    /** The sequence of {@link #expiredBefore}; empty for all other refusals. */
    public OptionalLong notAppliedFrom() {
      return kind == Kind.SESSION_EXPIRED && -about > 0 ? OptionalLong.of(-about)
          : OptionalLong.empty();
    }

    /** What the client may conclude. Later releases may add kinds. */
    @MayGrow
    public enum Kind {
      /** Not accepted and not executed: try again later or at another node. */
      UNAVAILABLE,
      /** Not accepted: too many requests are waiting. */
      OVERLOADED,
      /**
       * The session is unknown or expired: the result of every unanswered command is unknown,
       * except from {@link Refusal#notAppliedFrom} on.
       */
      SESSION_EXPIRED,
      /**
       * No node can accept or answer the request: it is too large, or the state machine's query
       * failed.
       */
      INVALID
    }
  }

  /**
   * A node that is no member asks for its own addition. Needs the role that may change the members.
   * Sent only after {@link Ping#JOIN_GREETING}.
   *
   * @param seat as {@link io.synod.api.membership.Seat#parse} reads it
   * @param expected the era that must be the last one; empty for any
   */
  record Join(String seat, Optional<Era> expected) implements ClientMessage {
    @Override
    public long size() {
      return BASE_SIZE + seat.length();
    }

    @Override
    public Optional<Refusal> refusal(String why) {
      return Optional.of(new Refusal(Refusal.Kind.INVALID, 0, 0, why));
    }
  }

  /** What that change waits for, as a text, and its outcome once that is known. */
  record Joining(String step, Optional<ChangeOutcome> outcome) implements ClientMessage {}

  /**
   * Keeps a connection and its session alive. Each ping gets exactly one answer. A negative number
   * is no session, but a note for nodes that know it.
   */
  record Ping(long session) implements ClientMessage {
    /**
     * In place of a session: the client reads {@link Members}, {@link Results}, {@link Working} and
     * {@link Stalled}. A node sends these only after such a ping. Nodes that do not know them
     * answer it as usual.
     */
    public static final long GREETING = -1;

    /**
     * In place of a session: the caller wants to send {@link Join}. A node that reads that answers
     * with an empty {@link Joining}; others answer as usual.
     */
    public static final long JOIN_GREETING = -2;
  }

  /** The answer to a ping. */
  record Pong() implements ClientMessage {}

  /**
   * The answer to a ping if another node would probably not answer requests sooner.
   *
   * @param query whether the state machine is busy with a query of this client, or with a queue in
   *     which a request of this client only waits for its turn
   */
  record Working(boolean query) implements ClientMessage {}

  /** The answer to a ping if this node has a problem that others may not have. */
  record Stalled(String reason) implements ClientMessage {
    @Override
    public long size() {
      return BASE_SIZE + reason.length();
    }
  }

  /**
   * The nodes that serve clients in {@code era}, each as {@code host:port}. Sent after the
   * greeting, and after each change. A node may keep them to itself.
   */
  record Members(Era era, List<String> addresses) implements ClientMessage {
    /** Copies the list. */
    public Members {
      addresses = List.copyOf(addresses);
    }

    @Override
    public long size() {
      return BASE_SIZE + addresses.stream().mapToLong(String::length).sum();
    }
  }

  /**
   * The answer of a host to the greeting, and to a later ping if the hosts have changed.
   *
   * @param self how other hosts name this one, as {@code host:port}; empty if it does not tell
   * @param others some or all of the others
   */
  record Hosts(String self, List<String> others) implements ClientMessage {
    /** Copies the list. */
    public Hosts {
      others = List.copyOf(others);
    }

    @Override
    public long size() {
      return BASE_SIZE + self.length() + others.stream().mapToLong(String::length).sum();
    }
  }

  /**
   * Asks a host for a channel to its replica of that group. The client chooses a new number. This
   * replaces an earlier channel of the connection to the same group.
   */
  record OpenChannel(long channel, String group) implements ClientMessage {
    @Override
    public long size() {
      return BASE_SIZE + group.length();
    }
  }

  /** The client leaves a channel. There is no answer. */
  record CloseChannel(long channel) implements ClientMessage {}

  /**
   * The answer to {@link OpenChannel}. Sent again when the channel ends, and at a request if the
   * hosts have changed.
   *
   * @param generation of the group, or 0 if the host knows none. A channel never changes it
   * @param hosts those with a replica, as {@code host:port}, the best first; may be empty
   * @param reason why it is not open
   */
  record ChannelState(long channel, Kind kind, long generation, List<String> hosts, String reason)
      implements ClientMessage {
    /** Copies the list. */
    public ChannelState {
      hosts = List.copyOf(hosts);
    }

    @Override
    public long size() {
      return BASE_SIZE + reason.length() + hosts.stream().mapToLong(String::length).sum();
    }

    /** What the client may conclude. Later releases may add kinds. */
    @MayGrow
    public enum Kind {
      /** The channel takes requests. */
      OPEN,
      /** This host has no replica that serves; another one may have. */
      NOT_HERE,
      /** The master has had no such group, at some time after the request for the channel. */
      NO_GROUP
    }
  }

  /** A request or an answer in a channel. It counts for as many bytes as its content. */
  record InChannel(long channel, ClientMessage content) implements ClientMessage {
    /** Refuses a channel in a channel. */
    public InChannel {
      if (content instanceof InChannel) {
        throw new IllegalArgumentException("channels do not nest");
      }
    }

    @Override
    public long size() {
      return content.size();
    }

    @Override
    public Optional<ClientMessage> withoutContent(String why) {
      return content.withoutContent(why).map(this::withContent);
    }

    @Override
    public Optional<Refusal> refusal(String why) {
      return content.refusal(why);
    }

    @Override
    public ClientMessage withContent(ClientMessage other) {
      return new InChannel(channel, other);
    }
  }
}
