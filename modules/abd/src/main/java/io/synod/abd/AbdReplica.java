package io.synod.abd;

import io.synod.api.abd.AbdStatistics;
import io.synod.api.abd.AtomicRegisters;
import io.synod.api.abd.NotTheWriterException;
import io.synod.api.abd.Tag;
import io.synod.api.effect.MessageHandler;
import io.synod.api.format.Formats;
import io.synod.api.message.AbdMessage;
import io.synod.api.message.AbdMessage.ReadAck;
import io.synod.api.message.Labeled;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import io.synod.peers.liveness.LinkWatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One node of a cluster of atomic registers (Attiya, Bar-Noy, Dolev): replica, reader and writer in
 * one, without threads, clocks or I/O. The runtime or the simulator calls it, always on the loop.
 * {@link AtomicRegisters} describes the guarantees for applications.
 *
 * <p>A write takes the first tag above all tags of a read quorum. A single writer takes the one
 * above its own copy, which is the highest that exists. The writer first stores the value on its
 * own disk, so that it never uses the tag again, even after a restart. The write ends when a write
 * quorum has stored the value.
 *
 * <p>A read takes the value with the highest tag of a read quorum. Before it returns, it writes the
 * value back to a write quorum; otherwise a later read could miss it. That is not necessary if the
 * tag is complete, that is, if a write quorum has it already. The reader knows this from the
 * answers themselves, or because the node that completed the tag has announced it.
 *
 * <p>Operations that are called before {@link #start} wait. A read or write never fails; it
 * continues until quorums answer.
 *
 * @deprecated An inner part of a node, which only Synod should use. Programs read and write
 *     through {@link AtomicRegisters}.
 */
@Deprecated
public final class AbdReplica implements MessageHandler {
  /** No node can write so often while another node receives none of its messages. */
  private static final long MAX_WRITES_AHEAD = 1L << 40;

  private final NodeContext context;
  private final QuorumSystem quorums;
  private final RegisterCopies registerCopies;
  private final QuorumRequests requests;
  private final AtomicSnapshots snapshots;
  private final LinkWatch links;
  private final AbdStoredSettings stored;
  private final AbdSettingsCheck settings;
  private final Optional<NodeId> writer;
  private final boolean counting;
  private final boolean announcing;
  private final long maxValue;
  private final List<Runnable> waiting = new ArrayList<>();
  private final Map<String, Tag> unannounced = new TreeMap<>();
  private JournalSpace space = JournalSpace.UNLIMITED;
  private long epoch;
  private boolean started;
  private long highest;
  private long rejected;
  private AbdStatistics statistics = AbdStatistics.NONE;

  /** The quorums must intersect; the caller has checked that. */
  public AbdReplica(NodeContext context, QuorumSystem quorums) {
    this.context = context;
    this.quorums = quorums;
    this.registerCopies = new RegisterCopies(
        context.effects(), context.settings().get(AbdSettings.CHECKPOINT_BYTES));
    this.links = LinkWatch.ofNode(context);
    this.stored = new AbdStoredSettings(context.effects());
    this.settings = new AbdSettingsCheck(context, stored);
    this.requests = new QuorumRequests(context, quorums, settings);
    String named = context.settings().get(AbdSettings.WRITER);
    this.writer = named.isEmpty() ? Optional.empty() : Optional.of(NodeId.of(named));
    String completion = context.settings().get(AbdSettings.COMPLETION);
    this.counting = !completion.equals("off");
    this.announcing = completion.equals("announced");
    this.maxValue = context.settings().get(AbdSettings.MAX_VALUE);
    this.snapshots = new AtomicSnapshots(this::readCopy, maxValue);
  }

  /** Sets the space for the journal. Set once, before the start. */
  public void disk(JournalSpace own) {
    space = own;
  }

  /** Replays one record; called before {@link #start}, in the order of the journal. */
  public void recover(DurableRecord record) {
    if (record instanceof DurableRecord.EpochStarted started) {
      epoch = started.epoch();
    } else if (record instanceof DurableRecord.AbdRewriteStart follow) {
      epoch = follow.epoch();
    }
    if (record instanceof DurableRecord.RegisterCopy copy) {
      highest = Math.max(highest, copy.tag().sequence());
    }
    stored.recover(record);
    registerCopies.recover(record);
  }

  /** Starts to take part. Sends the first request when the number of this start is on disk. */
  public void start() {
    settings.start(highest > 0);
    links.start(context, Formats.ofPeers((peer, feature) -> settings.takesPart(peer)));
    epoch++;
    context.effects().persist(new DurableRecord.EpochStarted(epoch));
    context.effects().afterSync(() -> {
      requests.begin(epoch);
      snapshots.start(
          context.self(), context.initialConfiguration().ids(), registerCopies, requests);
      started = true;
      waiting.forEach(Runnable::run);
      waiting.clear();
    });
  }

  /** Handles a message of a peer, or of this node to itself. */
  @Override
  public void onMessage(NodeId from, Message received) {
    Message message = Labeled.contentOf(received);
    if (message instanceof AbdMessage && !settings.admits(from, received)) {
      return;
    }
    long sequence = sequence(message);
    if (sequence - highest > MAX_WRITES_AHEAD) {
      reject(from, sequence);
      return;
    }
    highest = Math.max(highest, sequence);
    links.heard(from, message);
    if (message instanceof AbdMessage.Request request) {
      if (request instanceof AbdMessage.Read read) {
        settings.beforeSending(from, registerCopies.value(read.name()).length);
      }
      registerCopies.onRequest(from, request);
      if (request instanceof AbdMessage.Write write) {
        snapshots.onWrite(from, write);
      }
    } else if (message instanceof AbdMessage.Answer answer) {
      requests.onAnswer(from, answer);
    } else if (message instanceof AbdMessage.Complete complete) {
      complete.tags().forEach(registerCopies::complete);
    } else if (message instanceof LinkMessage m) {
      links.onMessage(from, m);
    } else {
      settings.onMessage(from, message);
    }
  }

  /** The highest sequence number of a tag in the message. */
  private static long sequence(Message message) {
    if (message instanceof AbdMessage.Write write) {
      return write.tag().sequence();
    } else if (message instanceof ReadAck copy) {
      return Tag.max(copy.tag(), copy.complete()).sequence();
    } else if (message instanceof AbdMessage.Complete complete) {
      return complete.tags().values().stream().mapToLong(Tag::sequence).max().orElse(0);
    }
    return 0;
  }

  /** After such a tag the numbers would soon be used up, and no node could write any more. */
  private void reject(NodeId from, long sequence) {
    rejected++;
    if (Long.bitCount(rejected) == 1) {
      context.log().warn("rejected a message from " + from + ": its tag " + sequence
          + " is far above all that this node has seen. Messages rejected so far: " + rejected
          + ". Check who else can reach the replication port");
    }
  }

  /** All messages that have arrived are handled. */
  @Override
  public void endOfTurn() {
    if (!unannounced.isEmpty()) {
      AbdMessage.Complete complete = new AbdMessage.Complete(unannounced);
      unannounced.clear();
      for (NodeId each : quorums.acceptors()) {
        if (!each.equals(context.self())) {
          context.effects().sendNow(each, complete);
        }
      }
    }
    registerCopies.rewriteIfGrown(epoch, space, stored);
  }

  /**
   * Reads a register. {@code then} receives the value, which is shared and must not be changed.
   *
   * @throws IllegalArgumentException for a name that is empty or too long
   */
  public void read(String name, Consumer<Optional<byte[]>> then) {
    checkName(name);
    whenStarted(() -> readCopy(name, copy ->
        then.accept(copy.tag().equals(Tag.NONE) ? Optional.empty() : Optional.of(copy.value()))));
  }

  /**
   * Reads registers as of one moment, as {@link AtomicRegisters#snapshot} describes. {@code then}
   * receives a map of its own, whose arrays are shared and must not be changed. If the values are
   * too large together, {@code refused} is called instead.
   *
   * @throws IllegalArgumentException for an invalid name, or too many names
   */
  public void snapshot(
      Collection<String> names, Consumer<SortedMap<String, byte[]>> then,
      Consumer<IllegalArgumentException> refused) {
    List<String> sorted = List.copyOf(new TreeSet<>(names));
    if (sorted.size() > AtomicRegisters.MAX_SNAPSHOT_REGISTERS) {
      throw new IllegalArgumentException("a snapshot has at most "
          + AtomicRegisters.MAX_SNAPSHOT_REGISTERS + " registers, not " + sorted.size());
    }
    for (String name : sorted) {
      checkName(name);
      if (!StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
        throw new IllegalArgumentException("the name '" + name + "' is not valid Unicode");
      }
    }
    if (NamedValues.size(NamedValues.onlyNames(sorted)) > maxValue) {
      throw tooLarge(sorted);
    }
    whenStarted(() -> snapshots.take(sorted,
        values -> values.ifPresentOrElse(then, () -> refused.accept(tooLarge(sorted)))));
  }

  private IllegalArgumentException tooLarge(List<String> names) {
    return new IllegalArgumentException("the names and values in a snapshot of " + names.size()
        + " registers are together above " + AbdSettings.MAX_VALUE.key() + " = " + maxValue);
  }

  /**
   * Writes a register; the caller must not change the array afterwards.
   *
   * @throws NotTheWriterException if another node is the only writer
   * @throws IllegalArgumentException for an invalid name, or a value that is too large
   */
  public void write(String name, byte[] value, Runnable then) {
    checkName(name);
    if (value.length > maxValue) {
      throw new IllegalArgumentException("a value of " + value.length + " bytes for register '"
          + name + "' is above " + AbdSettings.MAX_VALUE.key() + " = " + maxValue);
    }
    writer.filter(one -> !one.equals(context.self())).ifPresent(other -> {
      throw new NotTheWriterException(name, other, context.self());
    });
    whenStarted(() -> {
      if (writer.isPresent() && !settings.isWriterDisputed()) {
        store(name, Tag.NONE, value, then);
      } else {
        requests.read(name, copies -> store(name, newest(copies).tag(), value, then));
      }
    });
  }

  /** The label for the messages of this node. */
  public ClusterId cluster() {
    return settings.cluster();
  }

  /** Counts the operations since the start. */
  public AbdStatistics statistics() {
    return statistics;
  }

  private void store(String name, Tag seen, byte[] value, Runnable then) {
    snapshots.afterHelping(name, () -> storeNow(name, seen, value, then));
  }

  /**
   * Stores this node's own copy first and counts its tag as seen, so that no two writes of this
   * node have the same tag.
   */
  private void storeNow(String name, Tag seen, byte[] value, Runnable then) {
    Tag tag = Tag.max(seen, registerCopies.tag(name)).nextFor(context.self());
    registerCopies.keep(name, tag, value);
    requests.write(name, tag, value, () -> {
      statistics = statistics.plus(new AbdStatistics(0, 1, 0, 0, 0));
      completed(name, tag);
      then.run();
    });
  }

  private void readCopy(String name, Consumer<ReadAck> then) {
    requests.read(name, copies -> found(name, copies, then));
  }

  private void found(String name, Map<NodeId, ReadAck> copies, Consumer<ReadAck> then) {
    ReadAck newest = newest(copies);
    Tag tag = newest.tag();
    if (tag.equals(Tag.NONE)) { // the initial value of every replica, therefore complete
      statistics = statistics.plus(new AbdStatistics(1, 0, 0, 1, 0));
      then.accept(newest);
    } else if (counting && agreed(copies, tag)) {
      statistics = statistics.plus(new AbdStatistics(1, 0, 0, 1, 0));
      registerCopies.complete(name, tag);
      then.accept(newest);
    } else if (announcing && knownComplete(name, copies, tag)) {
      statistics = statistics.plus(new AbdStatistics(1, 0, 0, 0, 1));
      then.accept(newest);
    } else {
      requests.write(name, tag, newest.value(), () -> {
        statistics = statistics.plus(new AbdStatistics(1, 0, 1, 0, 0));
        completed(name, tag);
        then.accept(newest);
      });
    }
  }

  /** Whether the replicas that answered with the highest tag are a write quorum. */
  private boolean agreed(Map<NodeId, ReadAck> copies, Tag tag) {
    Set<NodeId> having = new TreeSet<>();
    copies.forEach((replica, copy) -> {
      if (copy.tag().equals(tag)) {
        having.add(replica);
      }
    });
    return quorums.isWriteQuorum(having);
  }

  private boolean knownComplete(String name, Map<NodeId, ReadAck> copies, Tag tag) {
    return registerCopies.isComplete(name, tag)
        || copies.values().stream().anyMatch(copy -> !copy.complete().before(tag));
  }

  private void completed(String name, Tag tag) {
    if (announcing && !registerCopies.isComplete(name, tag)) {
      unannounced.merge(name, tag, Tag::max);
    }
    registerCopies.complete(name, tag);
  }

  private static ReadAck newest(Map<NodeId, ReadAck> copies) {
    ReadAck newest = null;
    for (ReadAck copy : copies.values()) {
      newest = newest == null || newest.tag().before(copy.tag()) ? copy : newest;
    }
    return newest;
  }

  private void whenStarted(Runnable operation) {
    if (started) {
      operation.run();
    } else {
      waiting.add(operation);
    }
  }

  private static void checkName(String name) {
    if (name.isEmpty() || name.length() > AtomicRegisters.MAX_NAME_LENGTH) {
      throw new IllegalArgumentException("the name of a register has 1 to "
          + AtomicRegisters.MAX_NAME_LENGTH + " characters, not " + name.length());
    }
  }
}
