package io.synod.transport.shm;

import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import io.synod.transport.netty.NettySettings;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The channel to one peer. The loop queues messages and writes them to the ring at the end of its
 * turn. If the ring is full, the transport's thread writes the rest; it also creates and removes
 * rings. The lock is held while bytes are copied, never while a file is created. Messages are
 * dropped if the queue is full, or if the peer is away.
 */
final class OutboundRing {
  private final ShmContext context;
  private final NodeId peer;
  private final AtomicLong waiting = new AtomicLong();
  private final List<byte[]> turn = new ArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  // Guarded by the lock.
  private final ArrayDeque<byte[]> backlog = new ArrayDeque<>();
  private Ring ring;
  private int written;
  private boolean reads;

  private volatile boolean broken;
  private volatile PeerAddress address;
  private volatile boolean takes = true;
  private volatile boolean wanted;
  private volatile boolean closed;
  private volatile Optional<String> incompatibility = Optional.empty();

  OutboundRing(ShmContext context, NodeId peer, PeerAddress address) {
    this.context = context;
    this.peer = peer;
    this.address = address;
  }

  NodeId peer() {
    return peer;
  }

  PeerAddress address() {
    return address;
  }

  void moved(PeerAddress to) {
    address = to;
  }

  /** Why the releases of this node and the peer cannot talk, as of the last attempt to connect. */
  Optional<String> incompatibility() {
    return incompatibility;
  }

  void incompatibility(Optional<String> reason) {
    incompatibility = reason;
  }

  // The loop's side.

  /** Queues a message; returns whether it is the first of this turn. */
  boolean add(byte[] message) {
    wanted = true;
    if (!takes || !hasRoomFor(message.length)) {
      return false;
    }
    waiting.addAndGet(message.length);
    turn.add(message);
    return turn.size() == 1;
  }

  /**
   * A single message may exceed the limit if the queue is empty: otherwise it could never be sent.
   */
  private boolean hasRoomFor(int size) {
    long now = waiting.get();
    if (now == 0 || now + size <= context.peerQueue()) {
      return true;
    }
    context.log().warn("full", peer, context.name() + " drops messages for " + peer + ": " + now
        + " bytes are waiting for it, " + NettySettings.PEER_QUEUE.key() + " = "
        + context.peerQueue());
    return false;
  }

  /** Writes the queued messages at the end of a turn. */
  void flush() {
    lock.lock();
    try {
      backlog.addAll(turn);
      turn.clear();
      push();
    } finally {
      lock.unlock();
    }
  }

  // Called by both threads, under the lock.

  private void push() {
    if (closed || !takes) {
      drop();
      return;
    }
    try {
      while (reads && !broken && !backlog.isEmpty() && push(backlog.peek())) {
        waiting.addAndGet(-backlog.remove().length);
        written = 0;
      }
    } catch (RuntimeException | InternalError e) {
      // An invalid counter, or a file that was truncated while it was mapped.
      broken = true;
      context.log().warn("broken", peer, context.name() + " stops writing to " + ring.file().path()
          + ": it is damaged (" + e + ")");
    }
  }

  /** Whether the whole message is in the ring now. */
  private boolean push(byte[] message) {
    int most = ring.pieces().maxMsgLength() - Integer.BYTES;
    do {
      boolean start = written == 0;
      int head = start ? Integer.BYTES : 0;
      int count = Math.min(most, message.length - written);
      int at = ring.pieces().tryClaim(start ? Ring.START : Ring.MORE, head + count);
      if (at < 0) {
        return false;
      }
      if (start) {
        ring.pieces().buffer().putInt(at, message.length);
      }
      ring.pieces().buffer().putBytes(at + head, message, written, count);
      ring.pieces().commit(at);
      written += count;
    } while (written < message.length);
    return true;
  }

  private void drop() {
    for (byte[] message : backlog) {
      waiting.addAndGet(-message.length);
    }
    backlog.clear();
    written = 0;
  }

  // The transport's thread.

  /**
   * Writes messages that did not fit into the ring before; returns 1 if it has written any,
   * otherwise 0.
   */
  int pushMore() {
    if (waiting.get() == 0 || !lock.tryLock()) {
      return 0;
    }
    try {
      long before = waiting.get();
      push();
      return waiting.get() < before ? 1 : 0;
    } finally {
      lock.unlock();
    }
  }

  boolean isWanted() {
    return wanted && !closed;
  }

  /** Uses this ring from now on; false if the channel was closed in the meantime. */
  boolean through(Ring made) {
    lock.lock();
    try {
      if (!closed) {
        ring = made;
        reads = false;
        broken = false;
        takes = true;
      }
      return !closed;
    } finally {
      lock.unlock();
    }
  }

  /** The reader has confirmed that it reads the ring. */
  void open() {
    lock.lock();
    try {
      reads = ring != null;
      push();
    } finally {
      lock.unlock();
    }
  }

  boolean isBroken() {
    return broken;
  }

  /** Whether to keep messages; if not, waiting ones are dropped. */
  void takes(boolean now) {
    takes = now;
    if (!now) {
      pushMore();
    }
  }

  /** Removes the ring and drops the messages that were waiting for it. */
  void leave() {
    Ring left;
    lock.lock();
    try {
      left = ring;
      ring = null;
      reads = false;
      drop();
    } finally {
      lock.unlock();
    }
    try {
      if (left != null) {
        left.end();
      }
    } catch (IOException e) {
      context.log().warn("left", peer, context.name() + " cannot remove the ring to " + peer + ": "
          + ListenerDirectory.why(e));
    }
  }

  /** Sends nothing more. Any thread. */
  void close() {
    closed = true;
    takes = false;
  }

  boolean isClosed() {
    return closed;
  }
}
