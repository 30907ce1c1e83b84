package io.synod.runtime.node.monitor;

import io.synod.api.message.Message;
import io.synod.api.message.ReplicationMessage.TimeReply;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeObserver;
import io.synod.api.node.NodeObserver.CommandTimes;
import io.synod.api.replication.Outcome;
import io.synod.api.transport.Transport;
import io.synod.security.SafeLog;
import io.synod.serving.gateway.CommandSampler;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures a node for its {@link NodeObserver}s. It follows one command at a time, so that the
 * others cost only the check whether one is followed. Without an observer nothing is measured.
 */
public final class Measurements implements CommandSampler {
  public static final Measurements NONE = new Measurements(List.of());

  private static final SafeLog LOG = SafeLog.of(Measurements.class);
  private static final int INSTANCES = 4096;
  private static final long MAX_ROUND_TRIP_NANOS = 10_000_000_000L;

  private final List<NodeObserver> observers;
  /** Only its identity matters. */
  private final AtomicReference<Object> followed = new AtomicReference<>();
  /** When this node voted in an instance, and when the vote was on disk; by the last digits. */
  private final AtomicLongArray voted;
  private final AtomicLongArray forced;
  /** Logged when it is 1, 2, 4, 8, …, because an observer may fail at each command. */
  private final AtomicLong failures = new AtomicLong();
  private volatile long submitted;
  /** From here on for the loop only. */
  private long started;
  private long lastVoted;
  private long lastForced;
  private InstanceId applying = InstanceId.NONE;
  private long decided;

  public Measurements(List<NodeObserver> observers) {
    this(observers, INSTANCES);
  }

  /** Remembers the times of so many instances, which must be a power of two. */
  public Measurements(List<NodeObserver> observers, int instances) {
    this.observers = List.copyOf(observers);
    int size = isOn() ? instances : 0;
    voted = new AtomicLongArray(size);
    forced = new AtomicLongArray(size);
  }

  /** New measurements with one more observer, unless nothing is measured. */
  public Measurements alsoFor(NodeObserver more) {
    return !isOn() ? this : new Measurements(
        Stream.concat(observers.stream(), Stream.of(more)).toList(), voted.length());
  }

  public boolean isOn() {
    return !observers.isEmpty();
  }

  public void tell(Consumer<NodeObserver> event) {
    for (NodeObserver observer : observers) {
      try {
        event.accept(observer);
      } catch (Throwable e) { // errors too, such as a missing method of a library
        if (Long.bitCount(failures.incrementAndGet()) == 1) {
          LOG.warn("an observer of this node threw an exception, {} times so far. This has no"
              + " effect on the node, but measurements are missing", failures.get(), e);
        }
      }
    }
  }

  @Override
  public void submitted(Object request) {
    if (isOn() && followed.get() == null) {
      long now = System.nanoTime();
      if (followed.compareAndSet(null, request)) {
        submitted = now;
        tell(NodeObserver::submitted);
      }
    }
  }

  @Override
  public boolean started(Object request) {
    if (followed.get() != request) {
      return false;
    }
    started = System.nanoTime();
    applying = InstanceId.NONE; // a client may repeat a command that was applied before
    return true;
  }

  @Override
  public void dropped(Object request) {
    followed.compareAndSet(request, null);
  }

  @Override
  public void answered(Object request, Outcome outcome) {
    if (followed.get() != request) {
      return;
    }
    if (outcome instanceof Outcome.Applied applied && applied.instance().equals(applying)) {
      CommandTimes times = times(applied.instance(), System.nanoTime());
      tell(to -> to.command(times));
    }
    dropped(request);
  }

  private CommandTimes times(InstanceId instance, long now) {
    long vote = within(started, voted.get(slot(instance.number())), decided, decided);
    long disk = within(vote, forced.get(slot(instance.number())), decided, vote);
    return new CommandTimes(
        started - submitted, vote - started, disk - vote, decided - disk, now - decided);
  }

  /** That time if it is between the others; an older one belongs to another instance. */
  private static long within(long from, long time, long to, long otherwise) {
    return time - from >= 0 && to - time >= 0 ? time : otherwise;
  }

  private int slot(long instance) {
    return (int) (instance & voted.length() - 1);
  }

  /** The state machine applies a command of this instance. */
  void applying(InstanceId instance) {
    if (followed.get() != null && !instance.equals(applying)) {
      applying = instance;
      decided = System.nanoTime();
    }
  }

  /** The loop writes the votes for {@code count} instances to the journal. */
  public void voted(InstanceId first, int count) {
    if (followed.get() != null) {
      long now = System.nanoTime();
      lastVoted = first.number() + count - 1;
      for (long at = first.number(); at <= lastVoted; at++) {
        voted.set(slot(at), now);
      }
    }
  }

  /** The loop requests a force; the result must be run when it is complete, on any thread. */
  public Runnable forcing() {
    if (!isOn()) {
      return () -> {};
    }
    long begin = System.nanoTime();
    long from = Math.max(lastForced, lastVoted - voted.length()) + 1;
    long to = lastVoted;
    lastForced = to;
    return () -> {
      long end = System.nanoTime();
      for (long at = from; at <= to; at++) {
        forced.set(slot(at), end);
      }
      tell(observing -> observing.forced(end - begin));
    };
  }

  /** Measures a round trip, if the message is the answer to a question for the time. */
  public void received(NodeId from, Message message) {
    if (isOn() && message instanceof TimeReply reply && reply.asked() != 0) {
      long nanos = System.nanoTime() - reply.asked();
      if (nanos >= 0 && nanos < MAX_ROUND_TRIP_NANOS) { // otherwise asked before a restart
        tell(to -> to.roundTrip(from, nanos));
      }
    }
  }

  /** Measures round trips by the answers that {@code inbox} receives. */
  public Transport.PeerReceiver measured(Transport.PeerReceiver inbox) {
    return !isOn() ? inbox : new Transport.PeerReceiver() {
      @Override
      public void onMessage(NodeId from, Message message) {
        received(from, message);
        inbox.onMessage(from, message);
      }

      @Override
      public void onBytes(NodeId from) {
        inbox.onBytes(from);
      }

      @Override
      public void onDown(NodeId peer) {
        inbox.onDown(peer);
      }
    };
  }
}
