package io.synod.serving.host;

import io.synod.api.model.NodeId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Passes the calls of an application to the node that a replica has now. While it has none, they
 * wait in order, and the host is asked to load it. Thread-safe; the functions that it is given run
 * under its lock, and must not block.
 *
 * @param <N> one start of the replica
 */
public final class LazyReplica<N> {
  private final NodeId replica;
  private final Runnable load;
  private final Shared shared;
  /** By number, so that the timer of a call does not keep its bytes. */
  private final Map<Long, Call<N>> waiting = new LinkedHashMap<>();
  private long calls;
  private volatile long usedAtNanos;
  private State state = State.STARTING;
  /** Null while the replica starts or is unloaded. A node that has stopped still answers. */
  private N node;

  private enum State { STARTING, LOADED, UNLOADED, ENDED }

  /**
   * What the replicas of a host share.
   *
   * @param room the bytes that are left for calls that wait; the last one may overdraw it
   * @param afterTimeout runs each task when a call has waited too long
   */
  public record Shared(AtomicLong room, LongSupplier nanos, Executor afterTimeout) {}

  /** Why a call has not reached a node. */
  public record Refusal(Reason reason, String why) {
    public Outcome ofCommand() {
      return new Outcome.Rejected(reason, why);
    }
  }

  /** A call that waits, with so many bytes. Exactly one of its two functions gets called. */
  public record Call<N>(long bytes, Consumer<N> passed, Consumer<Refusal> refused) {}

  /** {@code load} asks the host to load the replica. */
  public LazyReplica(NodeId replica, Runnable load, Shared shared) {
    this.replica = replica;
    this.load = load;
    this.shared = shared;
    used();
  }

  /** Whether the replica is unloaded, or still being loaded again. */
  public synchronized boolean isUnloaded() {
    return state == State.UNLOADED;
  }

  /** Requests that are answered at once do not wake a replica, but they need its node. */
  public void used() {
    usedAtNanos = shared.nanos().getAsLong();
  }

  public boolean wasUsedAfter(long nanos) {
    return usedAtNanos - nanos > 0;
  }

  /** Passes calls to {@code started} from now on, beginning with those that wait. */
  public synchronized void loaded(N started) {
    state = State.LOADED;
    node = started;
    drain().forEach(call -> call.passed().accept(started));
  }

  /** Takes the node away if it is idle. No call is on its way to it meanwhile. */
  public synchronized boolean unloadIf(BooleanSupplier isIdle) {
    if (isIdle.getAsBoolean()) {
      state = State.UNLOADED;
      node = null;
    }
    return isUnloaded();
  }

  /** The replica will get no further node. Returns whether it has one, which goes on answering. */
  public synchronized boolean ended() {
    state = State.ENDED;
    drain().forEach(call -> call.refused().accept(afterEnd()));
    return node != null;
  }

  private Refusal afterEnd() {
    return new Refusal(Reason.CLOSED, this + " is stopped");
  }

  private List<Call<N>> drain() {
    List<Call<N>> all = List.copyOf(waiting.values());
    waiting.clear();
    all.forEach(call -> shared.room().addAndGet(call.bytes()));
    return all;
  }

  /** Neither loads the replica nor counts as its use. */
  public synchronized <T> Optional<T> ifLoaded(Function<N, T> call) {
    return Optional.ofNullable(node).map(call);
  }

  /**
   * Passes a request on at once, and returns the result. Without a node, the result is empty, and
   * the call of {@code later} waits until its time-out.
   */
  public synchronized <T> Optional<T> request(Function<N, T> atOnce, Supplier<Call<N>> later) {
    used();
    if (node != null) {
      return Optional.of(atOnce.apply(node));
    } else if (shared.room().get() > 0) {
      long number = add(later.get());
      shared.afterTimeout().execute(() -> expire(number));
    } else {
      later.get().refused().accept(new Refusal(Reason.OVERLOADED,
          "too many requests wait for idle replicas that the host of " + this + " must load"));
    }
    return Optional.empty();
  }

  /** For a call without a result, which waits for as long as it takes. */
  public synchronized void tell(Consumer<N> call) {
    if (node != null) {
      call.accept(node);
    } else {
      add(new Call<>(0, call, refusal -> {}));
    }
  }

  /** For a call that undoes an earlier one, and so is no reason to load the replica. */
  public synchronized void tellIfUsed(Consumer<N> call) {
    if (node != null || !waiting.isEmpty()) {
      tell(call);
    }
  }

  private long add(Call<N> call) {
    if (state == State.ENDED) {
      call.refused().accept(afterEnd());
    } else {
      if (waiting.isEmpty()) {
        load.run();
      }
      waiting.put(calls, call);
      shared.room().addAndGet(-call.bytes());
    }
    return calls++;
  }

  private synchronized void expire(long number) {
    Call<N> call = waiting.remove(number);
    if (call != null) {
      shared.room().addAndGet(call.bytes());
      call.refused().accept(new Refusal(Reason.UNAVAILABLE, this + " was idle, and its host has"
          + " not loaded it again in time. If thousands of groups wake at once, raise"
          + " synod.host.max-quiescent"));
    }
  }

  @Override
  public String toString() {
    return "node " + replica;
  }
}
