package io.synod.runtime.node;

import io.synod.api.host.GroupId;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Node;
import io.synod.api.node.NodeResources;
import io.synod.api.transport.ClientReceiver;
import io.synod.callbacks.CallbackExecutor;
import io.synod.serving.LoopTask;
import io.synod.serving.host.LazyReplica;
import io.synod.serving.host.LazyReplica.Refusal;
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
 * Stands between an application and a replica that its host may unload. It gives the
 * {@link LazyReplica} a {@link Node}, and the stages that the application waits for. Thread-safe.
 */
public final class ReplicaProxy {
  private final LazyReplica<NodeHandle> replica;
  private final Host host;
  private final Node handle;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  /** What the proxies of a host share. */
  public record Host(CallbackExecutor callbacks, ClusterAccess client, NodeResources resources,
      LazyReplica.Shared shared, long timeoutNanos) {
    /** {@code room} has the bytes that are left for calls that wait. */
    public Host(CallbackExecutor callbacks, ClusterAccess client, NodeResources resources,
        AtomicLong room, long timeoutNanos) {
      this(callbacks, client, resources, new LazyReplica.Shared(room, System::nanoTime,
          CompletableFuture.delayedExecutor(timeoutNanos, TimeUnit.NANOSECONDS, Runnable::run)),
          timeoutNanos);
    }
  }

  /** {@code load} asks the host to load the replica, and must not block. */
  public ReplicaProxy(GroupId group, NodeId id, Runnable load, Host host) {
    this.replica = new LazyReplica<>(id, load, host.shared);
    this.host = host;
    this.handle = new ReplicaHandle(this, host.client.group(group.name()), host.resources);
  }

  /** The node for the application. It stays valid while the replica is unloaded. */
  public Node handle() {
    return handle;
  }

  /** Whether the replica is unloaded, or still being loaded again. */
  public boolean isUnloaded() {
    return replica.isUnloaded();
  }

  /** Whether {@code node} is the handle of a replica that a call would have to load first. */
  public static boolean isUnloaded(Node node) {
    return node instanceof ReplicaHandle handle && handle.proxy().isUnloaded();
  }

  boolean wasUsedAfter(long nanos) {
    return replica.wasUsedAfter(nanos);
  }

  /** Wraps {@code clients}, so that their messages count as use of the replica. */
  ClientReceiver watching(ClientReceiver clients) {
    return new ClientReceiver() {
      @Override
      public void onClientMessage(ClientLink client, ClientMessage message) {
        replica.used();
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

  /** Passes calls to {@code started} from now on. Called on the loop of that node. */
  void loaded(NodeHandle started) {
    replica.loaded(started);
    started.stopped().whenComplete((done, failure) -> {
      if (ifLoaded(started::equals).orElse(false)) {
        complete(stopped, null, failure);
      }
    });
  }

  /** Takes the node away if it is idle. No call is on its way to it meanwhile. */
  public boolean unloadIf(BooleanSupplier isIdle) {
    return replica.unloadIf(isIdle);
  }

  /** The replica will get no further node. */
  public void ended(Optional<Throwable> failure) {
    if (!replica.ended()) {
      host.callbacks.run(() -> complete(stopped, null, failure.orElse(null)));
    }
  }

  CompletionStage<Void> stopped() {
    return stopped;
  }

  /** {@code call} must not block. */
  <T> Optional<T> ifLoaded(Function<NodeHandle, T> call) {
    return replica.ifLoaded(call);
  }

  /** For a call whose stage fails if it reaches no node. */
  <T> CompletionStage<T> ask(Function<NodeHandle, CompletionStage<T>> call) {
    return pass(new byte[0], (to, none) -> call.apply(to), refusal -> {
      throw new IllegalStateException(refusal.why());
    });
  }

  /** For a call with bytes of the caller, which gets an outcome in any case. */
  <T> CompletionStage<T> pass(byte[] bytes,
      BiFunction<NodeHandle, byte[], CompletionStage<T>> call, Function<Refusal, T> otherwise) {
    CompletableFuture<T> result = new CompletableFuture<>();
    return replica.request(node -> call.apply(node, bytes), () -> {
      Consumer<CompletionStage<T>> tell = stage -> stage.whenComplete(
          (value, failure) -> host.callbacks.run(() -> complete(result, value, failure)));
      byte[] copy = bytes.clone();
      return new LazyReplica.Call<>(LoopTask.BASE_WEIGHT + bytes.length,
          to -> tell.accept(CompletableFuture.completedStage(copy)
              .thenCompose(own -> call.apply(to, own))),
          refusal -> tell.accept(CompletableFuture.completedStage(refusal).thenApply(otherwise)));
    }).orElse(result);
  }

  /** For a call without a result, which waits for as long as it takes. */
  void tell(Consumer<NodeHandle> call) {
    replica.tell(call);
  }

  /** For a call that undoes an earlier one, and so is no reason to load the replica. */
  void tellIfUsed(Consumer<NodeHandle> call) {
    replica.tellIfUsed(call);
  }

  /** For a call that stops the node. Blocks until then, but gives up on one that does not load. */
  void end(Consumer<NodeHandle> call) {
    ifLoaded(now -> now).ifPresentOrElse(call, () -> {
      tell(call);
      stopped.exceptionally(failure -> null)
          .completeOnTimeout(null, host.timeoutNanos, TimeUnit.NANOSECONDS).join();
    });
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
    return replica.toString();
  }
}
