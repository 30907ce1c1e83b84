package io.synod.testkit.simulator.network;

import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.transport.MessageCodec;
import io.synod.testkit.simulator.MessageChange;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.testkit.simulator.world.TraceHash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * The links between nodes, by index. The real codec encodes every message when it is sent and
 * decodes it when it arrives. Without faults a link keeps the order, like a connection.
 */
public final class SimulatedNetwork {
  private static final long FASTEST = 50_000;

  private final EventSimulator simulator;
  private final SeededRandom random;
  private final MessageCodec codec;
  private final NetworkFaults faults;
  private final Receiver receiver;
  private final DelayedDuplicates copies;
  private final LinkQueues queues;
  private final Refusals refusals;
  private final Addresses addresses = new Addresses();
  private final SeededRandom runs;
  private final long[][] lastArrival;
  private final long[][] payload;
  private final Set<List<Object>> chunks = new HashSet<>();
  private final CRC32C crc = new CRC32C();
  private Message lastMessage;
  private byte[] lastBytes;
  private long lastSum;
  private long longestDelay;
  private boolean healed;

  /** Receives messages. */
  public interface Receiver {
    /** Bytes from {@code from} have arrived at {@code to}. */
    void arrived(int from, int to, byte[] bytes);

    /** Bytes from a process of another cluster have arrived. */
    default void arrivedFromOutside(NodeId from, int to, byte[] bytes) {
      throw new UnsupportedOperationException("no other cluster reaches this one");
    }

    /** A part of a message has arrived. */
    default void partArrived(int from, int to) {}

    /** Whether the process of that node runs. */
    default boolean listens(int node) {
      return true;
    }

    /** Node {@code by} has refused a connection of {@code to}. */
    default void refused(int by, int to) {}

    /** The node must crash. */
    default void crash(int node) {
      throw new UnsupportedOperationException("no node here can crash");
    }
  }

  public SimulatedNetwork(
      EventSimulator simulator, int nodes, MessageCodec codec, NetworkFaults faults,
      Receiver receiver) {
    this.simulator = simulator;
    this.runs = simulator.stream("runs");
    this.random = simulator.stream("network");
    this.codec = codec;
    this.faults = faults;
    this.receiver = receiver;
    this.copies = new DelayedDuplicates(simulator.stream("copies"), faults, this::deliverCopy);
    this.queues = new LinkQueues(simulator, faults, receiver);
    this.refusals = new Refusals(simulator, faults, receiver);
    this.lastArrival = new long[nodes][nodes];
    this.payload = new long[nodes][nodes];
  }

  public Addresses addresses() {
    return addresses;
  }

  /** Tells a new process from all others, also from those of other networks. */
  long nextRun() {
    return runs.nextLong() | 1;
  }

  long now() {
    return simulator.now();
  }

  boolean isCut(int from, int to) {
    return faults.cut(from, to);
  }

  /** Links between clusters have no faults. */
  void sendFromOutside(NodeId from, int to, Message message) {
    byte[] bytes = encode(message);
    simulator.after(EventSimulator.MILLI, () -> receiver.arrivedFromOutside(from, to, bytes));
  }

  public void send(int from, int to, Message message) {
    send(from, to, message, false);
  }

  /** With {@code ahead}, the message does not wait for earlier ones. */
  public void send(int from, int to, Message labeled, boolean ahead) {
    byte[] bytes = encode(labeled);
    Message message = Labeled.contentOf(labeled);
    count(from, to, message);
    refusals.sent(from, to);
    simulator.trace(TraceHash.mix(lastSum, from * 64L + to));
    if (faults.keepsCopies()) {
      copies.sent(from, to, message, bytes);
    }
    if (faults.cut(from, to) || faults.loses(random)) {
      simulator.observer().lost(from, to, message, faults.cut(from, to) ? "cut" : "loss");
      return;
    }
    long delay = ahead ? FASTEST + faults.delay(random, from, to)
        : delay(from, to, queues.add(from, to, bytes.length));
    longestDelay = Math.max(longestDelay, delay);
    Optional<MessageChange> change = faults.change();
    if (change.isPresent()) {
      deliver(from, to, message, delay, change.get());
      return;
    }
    deliver(from, to, message, delay);
    long copy = faults.copyDelay(random);
    if (copy >= 0) {
      deliverCopy(from, to, bytes, copy);
    }
  }

  private void deliver(int from, int to, Message message, long delay, MessageChange change) {
    switch (change) {
      case LOSE -> simulator.observer().lost(from, to, message, "loss");
      case DELAY -> deliver(from, to, message,
          delay + MessageChanges.DELAY);
      case REPEAT -> {
        deliver(from, to, message, delay);
        deliverCopy(from, to, lastBytes, delay + EventSimulator.MILLI);
      }
      case CRASH -> simulator.after(delay, () -> {
        simulator.observer().lost(from, to, message, "down");
        receiver.crash(to);
      });
    }
  }

  /**
   * The faults of links have ended. Each link is then like a new connection: slow messages of the
   * old one do not delay new messages.
   */
  public void heal() {
    healed = true;
    queues.clear();
    for (long[] row : lastArrival) {
      Arrays.fill(row, 0);
    }
  }

  /** A receiver has restarted: delayed copies for it may arrive now. */
  public void restarted(int node) {
    if (faults.keepsCopies()) {
      copies.restarted(node);
    }
  }

  /** The longest delay of a message since the last call. */
  public long takeLongestDelay() {
    long longest = longestDelay;
    longestDelay = 0;
    return longest;
  }

  /** A snapshot is no copy of a command, so its chunks count only when they are repeated. */
  private void count(int from, int to, Message message) {
    if (!(message instanceof SnapshotChunk chunk)
        || !chunks.add(List.of(from, to, chunk.last(), chunk.offset()))) {
      payload[from][to] += message.payloadBytes();
    }
  }

  /** The most bytes of values and commands that one link was given since the last call. */
  public long takeLargestPayload() {
    chunks.clear();
    long largest = 0;
    for (long[] row : payload) {
      largest = Math.max(largest, Arrays.stream(row).max().orElse(0));
      Arrays.fill(row, 0);
    }
    return largest;
  }

  private byte[] encode(Message message) {
    if (!message.equals(lastMessage)) {
      ByteBuffer encoded = codec.encode(message);
      lastBytes = new byte[encoded.remaining()];
      encoded.get(lastBytes);
      lastMessage = message;
      crc.reset();
      crc.update(lastBytes);
      lastSum = crc.getValue();
    }
    return lastBytes;
  }

  private long delay(int from, int to, long queued) {
    long delay = queued + FASTEST + faults.delay(random, from, to);
    long overtaken = faults.overtaken(random);
    if (overtaken >= 0) {
      return delay + overtaken;
    }
    long arrival = Math.max(simulator.now() + delay, lastArrival[from][to] + 1);
    lastArrival[from][to] = arrival;
    return arrival - simulator.now();
  }

  private void deliverCopy(int from, int to, byte[] bytes, long delay) {
    simulator.after(delay, () -> {
      if (faults.lateCopies() && !faults.cut(from, to)) {
        receiver.arrived(from, to, bytes);
      }
    });
  }

  private void deliver(int from, int to, Message message, long delay) {
    byte[] bytes = lastBytes;
    boolean creeps = !healed;
    simulator.after(delay, () -> {
      if (faults.cut(from, to)) {
        simulator.observer().lost(from, to, message, "cut");
      } else if (creeps && !faults.lateCopies()) {
        simulator.observer().lost(from, to, message, "late");
      } else {
        refusals.arrived(from, to);
        receiver.arrived(from, to, bytes);
      }
    });
  }

  public Message decode(byte[] bytes) {
    try {
      return codec.decode(ByteBuffer.wrap(bytes));
    } catch (MessageCodec.MalformedException e) {
      throw new IllegalStateException("the codec does not read what it wrote", e);
    }
  }
}
