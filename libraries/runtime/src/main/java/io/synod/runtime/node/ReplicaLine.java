package io.synod.runtime.node;

import io.synod.api.host.GroupId;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Node;
import io.synod.api.node.NodeResources;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.api.transport.ClientReceiver;
import io.synod.callbacks.CallbackExecutor;
import io.synod.serving.LoopTask;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Leads the calls of an application to the node that a replica has now. While it has none, they
 * wait in order, and the host is asked to load it. Thread-safe.
 */
public final class ReplicaLine {
  private final NodeId replica;
  private final Runnable load;
  private final Host host;
  private final Node handle;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  /** By number, so that the timer of a call does not keep its bytes. */
  private final Map<Long, Call> waiting = new LinkedHashMap<>();
  private long calls;
  private volatile long usedAtNanos = System.nanoTime();
  private State state = State.STARTING;
  /** Null while it starts or is unloaded. One that has stopped still answers. */
  private NodeHandle node;

  private enum State { STARTING, LOADED, UNLOADED, ENDED }

  /**
   * What the lines of a host share.
   *
   * @param room the bytes that are left for calls that wait; the last one may overdraw it
   */
  public record Host(CallbackExecutor callbacks, ClusterAccess client, NodeResources resources,
      AtomicLong room, long timeoutNanos) {}

  /** Why a call has not reached a node. */
  record Refusal(Reason reason, String why) {
    Outcome ofCommand() {
      return new Outcome.Rejected(reason, why);
    }
  }

  private record Call(long bytes, Consumer<NodeHandle> passed, Consumer<Refusal> refused) {}

  /** {@code load} asks the host, and does not block. */
  public ReplicaLine(GroupId group, NodeId replica, Runnable load, Host host) {
    this.replica = replica;
    this.load = load;
    this.host = host;
    this.handle = new ReplicaHandle(this, host.client.group(group.name()), host.resources);
  }

  /** For the application. */
  public Node handle() {
    return handle;
  }

  /** Also while it is being loaded again. */
  public synchronized boolean isUnloaded() {
    return state == State.UNLOADED;
  }

  /** Whether that is the handle of a replica which a question would have to load. */
  public static boolean isUnloaded(Node node) {
    return node instanceof ReplicaHandle handle && handle.line().isUnloaded();
  }

  /** Requests that are answered at once do not wake a replica, but they need its node. */
  boolean wasUsedAfter(long nanos) {
    return usedAtNanos - nanos > 0;
  }

  /** The same receiver, whose messages count as use. */
  ClientReceiver watching(ClientReceiver clients) {
    return new ClientReceiver() {
      @Override
      public void onClientMessage(ClientLink client, ClientMessage message) {
        usedAtNanos = System.nanoTime();
        clients.onClientMessage(client, message);
      }

      @Override
      public void onClientClosed(ClientLink client) {
        clients.onClientClosed(client);
      }

      @Override
      public boolean isMember(String id) {
        return clients.isMember(id);
      }
    };
  }

  /** On the loop of that node. */
  synchronized void loaded(NodeHandle started) {
    state = State.LOADED;
    node = started;
    drain().forEach(call -> call.passed.accept(started));
    started.stopped().whenComplete((done, failure) -> {
      if (ifLoaded(started::equals).orElse(false)) {
        complete(stopped, null, failure);
      }
    });
  }

  /** Takes the node away if it is idle. No call is on its way to it meanwhile. */
  public synchronized boolean unloadIf(BooleanSupplier isIdle) {
    if (isIdle.getAsBoolean()) {
      state = State.UNLOADED;
      node = null;
    }
    return isUnloaded();
  }

  /** The replica will get no further node. */
  public synchronized void ended(Optional<Throwable> failure) {
    state = State.ENDED;
    drain().forEach(call -> call.refused.accept(afterEnd()));
    if (node == null) {
      host.callbacks.run(() -> complete(stopped, null, failure.orElse(null)));
    }
  }

  private Refusal afterEnd() {
    return new Refusal(Reason.CLOSED, this + " is stopped");
  }

  private List<Call> drain() {
    List<Call> all = List.copyOf(waiting.values());
    waiting.clear();
    all.forEach(call -> host.room.addAndGet(call.bytes));
    return all;
  }

  CompletionStage<Void> stopped() {
    return stopped;
  }

  /** {@code call} must not block. */
  synchronized <T> Optional<T> ifLoaded(Function<NodeHandle, T> call) {
    return Optional.ofNullable(node).map(call);
  }

  /** For a call whose stage fails if it reaches no node. */
  <T> CompletionStage<T> ask(Function<NodeHandle, CompletionStage<T>> call) {
    return pass(new byte[0], (to, none) -> call.apply(to), refusal -> {
      throw new IllegalStateException(refusal.why());
    });
  }

  /** For a call with bytes of the caller, which gets an outcome in any case. */
  synchronized <T> CompletionStage<T> pass(byte[] bytes,
      BiFunction<NodeHandle, byte[], CompletionStage<T>> call, Function<Refusal, T> otherwise) {
    usedAtNanos = System.nanoTime();
    if (node != null) {
      return call.apply(node, bytes);
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    Consumer<CompletionStage<T>> tell = stage -> stage.whenComplete(
        (value, failure) -> host.callbacks.run(() -> complete(result, value, failure)));
    boolean fits = host.room.get() > 0;
    byte[] copy = fits ? bytes.clone() : bytes;
    Call later = new Call(LoopTask.BASE_WEIGHT + bytes.length,
        to -> tell.accept(CompletableFuture.completedStage(copy)
            .thenCompose(own -> call.apply(to, own))),
        refusal -> tell.accept(CompletableFuture.completedStage(refusal).thenApply(otherwise)));
    if (!fits) {
      later.refused.accept(new Refusal(Reason.OVERLOADED,
          "too many requests wait for idle replicas that the host of " + this + " must load"));
    } else {
      long number = add(later);
      CompletableFuture.delayedExecutor(host.timeoutNanos, TimeUnit.NANOSECONDS, Runnable::run)
          .execute(() -> expire(number));
    }
    return result;
  }

  /** For a call without a result, which waits for as long as it takes. */
  synchronized void tell(Consumer<NodeHandle> call) {
    if (node != null) {
      call.accept(node);
    } else {
      add(new Call(0, call, refusal -> {}));
    }
  }

  /** The same for a call that undoes another, and so loads no node. */
  synchronized void tellIfUsed(Consumer<NodeHandle> call) {
    if (node != null || !waiting.isEmpty()) {
      tell(call);
    }
  }

  /** For a call that stops the node. Blocks until then, but gives up on one that does not load. */
  void end(Consumer<NodeHandle> call) {
    ifLoaded(now -> now).ifPresentOrElse(call, () -> {
      tell(call);
      stopped.exceptionally(failure -> null)
          .completeOnTimeout(null, host.timeoutNanos, TimeUnit.NANOSECONDS).join();
    });
  }

  private long add(Call call) {
    if (state == State.ENDED) {
      call.refused.accept(afterEnd());
    } else {
      if (waiting.isEmpty()) {
        load.run();
      }
      waiting.put(calls, call);
      host.room.addAndGet(-call.bytes);
    }
    return calls++;
  }

  private synchronized void expire(long number) {
    Call call = waiting.remove(number);
    if (call != null) {
      host.room.addAndGet(call.bytes);
      call.refused.accept(new Refusal(Reason.UNAVAILABLE, this + " was idle, and its host has not"
          + " loaded it again in time. If thousands of groups wake at once, raise"
          + " synod.host.max-quiescent"));
    }
  }

  private static <T> void complete(CompletableFuture<T> stage, T value, Throwable failure) {
    if (failure == null) {
      stage.complete(value);
    } else {
      stage.completeExceptionally(
          failure instanceof CompletionException wrapper ? wrapper.getCause() : failure);
    }
  }

  @Override
  public String toString() {
    return "node " + replica;
  }
}
