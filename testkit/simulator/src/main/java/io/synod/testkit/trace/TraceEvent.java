package io.synod.testkit.trace;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.synod.api.MayGrow;
import java.util.List;

/**
 * One line of a trace, as defined in docs/formats.md: {@code at} is the virtual time in
 * nanoseconds since the start of the run, {@code kind} names the type of the record. Immutable.
 *
 * <p>Later releases may add kinds.
 */
@MayGrow
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @Type(value = TraceEvent.Run.class, name = "run"),
    @Type(value = TraceEvent.Started.class, name = "start"),
    @Type(value = TraceEvent.Stopped.class, name = "crash"),
    @Type(value = TraceEvent.Sent.class, name = "sent"),
    @Type(value = TraceEvent.Received.class, name = "received"),
    @Type(value = TraceEvent.Lost.class, name = "lost"),
    @Type(value = TraceEvent.Persisted.class, name = "persisted"),
    @Type(value = TraceEvent.Forced.class, name = "forced"),
    @Type(value = TraceEvent.Recovered.class, name = "recovered"),
    @Type(value = TraceEvent.Promised.class, name = "promised"),
    @Type(value = TraceEvent.Voted.class, name = "voted"),
    @Type(value = TraceEvent.AcceptorChanged.class, name = "acceptor"),
    @Type(value = TraceEvent.Copied.class, name = "copy"),
    @Type(value = TraceEvent.Leads.class, name = "leader"),
    @Type(value = TraceEvent.Chosen.class, name = "chosen"),
    @Type(value = TraceEvent.Decided.class, name = "decided"),
    @Type(value = TraceEvent.Delivered.class, name = "delivered"),
    @Type(value = TraceEvent.Installed.class, name = "installed"),
    @Type(value = TraceEvent.Active.class, name = "active"),
    @Type(value = TraceEvent.Fault.class, name = "fault"),
    @Type(value = TraceEvent.Partition.class, name = "partition"),
    @Type(value = TraceEvent.Heal.class, name = "heal"),
    @Type(value = TraceEvent.Invoked.class, name = "invoke"),
    @Type(value = TraceEvent.Acknowledged.class, name = "ack"),
    @Type(value = TraceEvent.Violated.class, name = "violation"),
})
@JsonPropertyOrder("at")
@JsonInclude(JsonInclude.Include.NON_NULL)
public sealed interface TraceEvent {
  /** Virtual nanoseconds since the start of the run. */
  long at();

  /** An event of a node. Later releases may add kinds. */
  @MayGrow
  sealed interface OfNode extends TraceEvent {
    /** The node's id. */
    String node();
  }

  /** An event with a message or a record. Later releases may add kinds. */
  @MayGrow
  sealed interface Carrying extends OfNode {
    /** The message or record. */
    Content content();
  }

  /** Always the first line: identifies the run. */
  record Run(long at, int format, String variant, long seed, List<String> nodes)
      implements TraceEvent {
    /** The format that this build writes. */
    public static final int FORMAT = 3;

    /** Copies the list. */
    public Run {
      nodes = List.copyOf(nodes);
    }
  }

  /** A node starts; {@code startCount} is 1 the first time. */
  record Started(long at, String node, int startCount) implements OfNode {}

  /** A node has crashed or stopped. */
  record Stopped(long at, String node, int startCount) implements OfNode {}

  /** {@code node} has sent a message to {@code peer}, which may be the same node. */
  record Sent(long at, String node, String peer, long id, Content content) implements Carrying {}

  /** {@code node} handles a message from {@code peer}; {@code id} is that of the sent message. */
  record Received(long at, String node, String peer, long id, Content content)
      implements Carrying {}

  /** A message from {@code node} to {@code peer} is lost; the reason is cut, loss or down. */
  record Lost(long at, String node, String peer, long id, String reason, Content content)
      implements Carrying {}

  /** A node has appended a record to its journal. */
  record Persisted(long at, String node, Content content) implements Carrying {}

  /** A record is on the disk. */
  record Forced(long at, String node, Content content) implements Carrying {}

  /** A starting node has read a record from its disk. */
  record Recovered(long at, String node, Content content) implements Carrying {}

  /** An acceptor has told another node its promise. */
  record Promised(long at, String node, String ballot) implements OfNode {}

  /** An acceptor has told another node that it has voted in this ballot up to this instance. */
  record Voted(long at, String node, String ballot, long upTo) implements OfNode {}

  /**
   * An acceptor has written or read back a record. The event contains what the record says; a
   * start forgets everything. A passive acceptor shows what it stores by its answers.
   *
   * @param promised the highest ballot that it has promised, or null if the record has none
   * @param phase1c the ballot of the 1c that it has stored, or null
   */
  record AcceptorChanged(
      long at, String node, String promised, String phase1c, List<InstanceVote> votes)
      implements OfNode {
    /** Copies the list. */
    public AcceptorChanged {
      votes = List.copyOf(votes);
    }
  }

  /** The last vote of an acceptor at one instance; {@code value} is a short text. */
  record InstanceVote(long instance, String ballot, String value) {}

  /** A replica of atomic registers has written or read back its copy; {@code value} is short. */
  record Copied(long at, String node, String register, String tag, String value)
      implements OfNode {}

  /**
   * A node has sent the 1c of a new ballot, and so leads. The values {@code safe} are the only safe
   * ones of the instances from {@code first} on; everything below is chosen, and every value is
   * safe behind them.
   */
  record Leads(long at, String node, String ballot, long era, long first, List<String> safe)
      implements OfNode {
    /** Copies the list. */
    public Leads {
      safe = List.copyOf(safe);
    }
  }

  /** A write quorum has voted in that ballot, whether or not any node knows it yet. */
  record Chosen(long at, String ballot, long instance, String value) implements TraceEvent {}

  /** A node has claimed for the first time that everything up to this instance is decided. */
  record Decided(long at, String node, long upTo) implements OfNode {}

  /** A node has delivered an instance to its state machine. */
  record Delivered(long at, String node, long instance, String text) implements OfNode {}

  /**
   * A snapshot, received from a peer or read at the start, replaces everything up to this instance.
   */
  record Installed(long at, String node, long upTo) implements OfNode {}

  /** A node has recorded that this era is active, with these members. */
  record Active(long at, String node, long era, List<String> members) implements OfNode {
    /** Copies the list. */
    public Active {
      members = List.copyOf(members);
    }
  }

  /** A fault was injected; the option {@code --only-faults} accepts its name. */
  record Fault(long at, String name) implements TraceEvent {}

  /** From now on exactly these links are cut, each as {@code from>to}. */
  record Partition(long at, List<String> cut) implements TraceEvent {
    /** Copies the list. */
    public Partition {
      cut = List.copyOf(cut);
    }
  }

  /** No link is cut any more; with {@code all}, every kind of fault has ended. */
  record Heal(long at, boolean all) implements TraceEvent {}

  /** A client has submitted a command or a read. */
  record Invoked(long at, String text) implements TraceEvent {}

  /** A client has received an answer; {@code instance} is null for a read. */
  record Acknowledged(long at, String text, Long instance, long count) implements TraceEvent {}

  /** A property is violated by two facts. */
  record Violated(long at, String property, String first, String second)
      implements TraceEvent {}

  /**
   * A message or a record: its type, the part of the log that it concerns, and its full text.
   *
   * @param type the name of the record class
   * @param ballot null if it belongs to none
   * @param first the first instance that it concerns, or null
   * @param last the last one, or null
   * @param era null if it names none
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Content(String type, String ballot, Long first, Long last, Long era, String text) {
    /** Whether that instance is in the range. */
    public boolean covers(long instance) {
      return first != null && first <= instance && instance <= last;
    }
  }
}
