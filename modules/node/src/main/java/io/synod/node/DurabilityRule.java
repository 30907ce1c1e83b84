package io.synod.node;

import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.effect.MessageHandler;
import io.synod.api.effect.PluginServices;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.node.plugin.PluginHost;
import io.synod.peers.liveness.LinkWatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Decides which messages and callbacks wait for which records to be on disk. Nothing else decides
 * this: production and simulator use this class, each with its own {@link Output}.
 *
 * <p>Records are appended in the order in which they were persisted, and forced once a turn. A
 * message that must wait ({@link #sendAfterSync}) remembers how many records were persisted before
 * it, and leaves when that many are on disk. Messages and callbacks that wait keep their order.
 * Other messages leave at the end of the turn, after the records of the turn were appended without
 * an error. If a write fails, nothing more leaves.
 *
 * <p>All methods are called on the node's event loop, except {@link Sync#onDisk}.
 */
public final class DurabilityRule implements Effects {
  /** A node that always sends itself another message must not block its event loop. */
  private static final int MAX_ROUNDS = 16;
  private static final long NONE = -1;

  private final NodeId self;
  private final boolean durable;
  private final Output output;
  private final PluginHost plugins = new PluginHost();
  private final LinkWatch links = new LinkWatch();
  private final List<DurableRecord> records = new ArrayList<>();
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private final List<NodeId> receivers = new ArrayList<>();
  private final List<Message> messages = new ArrayList<>();
  /** Messages to this node and callbacks that wait for nothing any more. */
  private final Deque<Object> own = new ArrayDeque<>();
  private long persisted;
  /** The event loop will be told when so many records are on disk. */
  private long announced = NONE;
  private boolean drops;

  /** A message, or a callback without a receiver, that leaves after so many records. */
  private record Waiting(long after, NodeId to, Object what) {}

  /** What on the event loop waits for a force. */
  private enum Awaited { NOT, BY_OWN_VOTE, BY_MORE }

  /** The disk and the network of a node. */
  public interface Output {
    /** Appends a record to the journal, without forcing it. */
    void append(DurableRecord record) throws StorageException;

    /** Sends to another node. */
    void send(NodeId to, Message message);

    /** Sends a small message that should not wait behind large ones. */
    default void sendAhead(NodeId to, Message message) {
      send(to, message);
    }

    /** The last message of this turn was sent. */
    void flush();

    /**
     * Prepares messages that leave when the returned task runs, on any thread. Empty if the network
     * cannot do this; then they are sent in a later turn.
     */
    Optional<Runnable> prepare(List<NodeId> to, List<Message> messages);

    /** Forces all appended records, then calls {@link Sync#onDisk}; does not block. */
    void force(Sync sync);

    /** {@link Sync#records} of the last force that has ended and called {@link Sync#onDisk}. */
    long forced();

    /** Deletes the records before the checkpoint that was appended last. */
    void deleteBeforeCheckpoint() throws StorageException;
  }

  /**
   * For the node {@code self}.
   *
   * @param durable whether records survive a crash; if not, nothing waits for the disk
   */
  public DurabilityRule(NodeId self, boolean durable, Output output) {
    this.self = self;
    this.durable = durable;
    this.output = output;
  }

  @Override
  public void persist(DurableRecord record) {
    records.add(record);
    persisted++;
  }

  @Override
  public void sendAfterSync(NodeId to, Message message) {
    if (nothingWaits()) {
      sendNow(to, message);
    } else {
      waiting.add(new Waiting(persisted, to, message));
    }
  }

  @Override
  public void sendNow(NodeId to, Message message) {
    if (to.equals(self)) {
      own.add(message);
    } else {
      receivers.add(to);
      messages.add(message);
    }
  }

  @Override
  public void afterSync(Runnable then) {
    if (nothingWaits()) {
      own.add(then);
    } else {
      waiting.add(new Waiting(persisted, null, then));
    }
  }

  @Override
  public PluginServices plugins() {
    return plugins;
  }

  @Override
  public Links links() {
    return links;
  }

  @Override
  public void dropBeforeCheckpoint() {
    drops = true;
  }

  /** Whether this node has messages to itself for another turn. */
  public boolean pending() {
    return !own.isEmpty();
  }

  /** Whether all persisted records are on disk. */
  public boolean allForced() {
    return !durable || output.forced() == persisted;
  }

  private boolean nothingWaits() {
    return waiting.isEmpty() && allForced();
  }

  /** Delivers the messages of this node to itself until there are none, and ends the turn. */
  public void endTurn(MessageHandler node) throws StorageException {
    runUntilQuiet(node);
    flush();
  }

  /** The first part of {@link #endTurn}. */
  public void runUntilQuiet(MessageHandler node) {
    int rounds = 0;
    do {
      deliverOwn(node);
      node.endOfTurn();
      rounds++;
    } while (!own.isEmpty() && rounds < MAX_ROUNDS);
  }

  private void deliverOwn(MessageHandler node) {
    for (int left = own.size(); left > 0; left--) {
      Object next = own.remove();
      if (next instanceof Message message) {
        node.onMessage(self, message);
      } else {
        ((Runnable) next).run();
      }
    }
  }

  /** The second part: appends, then sends, then forces. After an exception the node must stop. */
  public void flush() throws StorageException {
    if (drops) {
      output.deleteBeforeCheckpoint(); // a checkpoint of this turn is not on disk yet
      drops = false;
    }
    boolean appended = !records.isEmpty();
    for (int i = 0; i < records.size(); i++) {
      output.append(records.get(i));
    }
    records.clear();
    boolean proposed = false;
    if (!messages.isEmpty()) {
      for (int i = 0; i < messages.size(); i++) {
        proposed |= messages.get(i) instanceof RegisterMessage.Accept;
        leave(receivers.get(i), messages.get(i));
      }
      receivers.clear();
      messages.clear();
      output.flush();
    }
    // A message that waits for records of an earlier turn: the event loop may not be told of them.
    boolean unannounced = !waiting.isEmpty() && announced < waiting.peekLast().after;
    if (durable && (appended || unannounced)) {
      Optional<Runnable> prepared = prepareWaiting();
      announced = waiting.isEmpty() ? announced : persisted;
      output.force(new Sync(persisted, prepared.orElse(() -> {}), awaited(appended && proposed)));
    }
  }

  private Awaited awaited(boolean proposed) {
    if (waiting.isEmpty()) {
      return Awaited.NOT;
    }
    return proposed && waiting.size() == 1 && self.equals(waiting.peek().to)
        && waiting.peek().what instanceof RegisterMessage.Accepted
        ? Awaited.BY_OWN_VOTE : Awaited.BY_MORE;
  }

  /** A lease on leadership would end while its renewal waits behind a large value. */
  private void leave(NodeId to, Message message) {
    links.sent(to, message);
    if (message instanceof ElectionMessage && links.isSendingTo(to)) {
      output.sendAhead(to, message);
    } else {
      output.send(to, message);
    }
  }

  /** Where only messages to others wait, they need no turn of the event loop to leave. */
  private Optional<Runnable> prepareWaiting() {
    if (waiting.isEmpty() || !isForPeer(waiting.peek())) {
      return Optional.empty();
    }
    List<NodeId> to = new ArrayList<>(waiting.size());
    List<Message> what = new ArrayList<>(waiting.size());
    for (Waiting next : waiting) {
      if (!isForPeer(next)) {
        return Optional.empty();
      }
      to.add(next.to);
      what.add((Message) next.what);
    }
    Optional<Runnable> prepared = output.prepare(to, what);
    while (prepared.isPresent() && !waiting.isEmpty()) {
      Waiting next = waiting.remove();
      links.sent(next.to, (Message) next.what);
    }
    return prepared;
  }

  private boolean isForPeer(Waiting next) {
    return next.to != null && !next.to.equals(self);
  }

  private void release(long upTo) {
    while (!waiting.isEmpty() && waiting.peek().after <= upTo) {
      Waiting next = waiting.remove();
      if (next.to == null) {
        own.add(next.what);
      } else {
        sendNow(next.to, (Message) next.what);
      }
    }
  }

  /** One force of the journal. */
  public final class Sync {
    private final long records;
    private final Runnable prepared;
    private final Awaited awaited;

    private Sync(long records, Runnable prepared, Awaited awaited) {
      this.records = records;
      this.prepared = prepared;
      this.awaited = awaited;
    }

    /** How many records are on disk after this force, since the start of the node. */
    public long records() {
      return records;
    }

    /**
     * The records are on disk; any thread, in the order of the forces. If it returns true, the
     * event loop must call {@link #release}.
     */
    public boolean onDisk() {
      prepared.run();
      return awaited != Awaited.NOT;
    }

    /** Whether only the leader's vote waits, for values that went to peers in the same turn. */
    public boolean isForOwnVote() {
      return awaited == Awaited.BY_OWN_VOTE;
    }

    /** Lets everything leave that waited for these records, with the next end of a turn. */
    public void release() {
      DurabilityRule.this.release(records);
    }
  }
}
