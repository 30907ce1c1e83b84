package io.synod.runtime.host;

import io.synod.api.host.GroupId;
import io.synod.api.node.Node;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.runtime.node.ReplicaProxy;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/** The proxies of the replicas of a host, by their numbers. Thread-safe. */
final class ReplicaProxies {
  private final Map<Long, ReplicaProxy> byNumber = new ConcurrentHashMap<>();
  private final ReplicaProxy.Host host;
  private final LongConsumer load;
  private final BiConsumer<GroupId, Node> onReplica;
  private final Executor background;

  ReplicaProxies(ReplicaProxy.Host host, LongConsumer load, BiConsumer<GroupId, Node> onReplica,
      Executor background) {
    this.background = background;
    this.host = host;
    this.load = load;
    this.onReplica = onReplica;
  }

  /** Empty unless that replica is unloaded. */
  Optional<ReplicaProxy> unloaded(Copy copy) {
    return Optional.ofNullable(byNumber.get(copy.number())).filter(ReplicaProxy::isUnloaded);
  }

  ReplicaProxy open(GroupEntry group, Copy copy) {
    long number = copy.number();
    ReplicaProxy proxy = new ReplicaProxy(group.id(), copy.id(), () -> load.accept(number), host);
    byNumber.put(number, proxy);
    proxy.handle().stopped().whenComplete((done, failure) -> byNumber.remove(number, proxy));
    return proxy;
  }

  /** For a replica that was unloaded before the host started. */
  void openUnloaded(GroupEntry group, Copy copy) {
    ReplicaProxy proxy = open(group, copy);
    proxy.unloadIf(() -> true);
    background.execute(() -> announce(group, proxy)); // the host's loop runs no callbacks
  }

  void announce(GroupEntry group, ReplicaProxy proxy) {
    if (!group.isMaster()) {
      host.callbacks().run(() -> onReplica.accept(group.id(), proxy.handle()));
    }
  }

  void end(long number) {
    Optional.ofNullable(byNumber.remove(number)).ifPresent(proxy -> proxy.ended(Optional.empty()));
  }

  void close() {
    byNumber.keySet().forEach(this::end);
  }
}
