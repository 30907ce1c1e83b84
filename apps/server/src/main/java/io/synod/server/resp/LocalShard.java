package io.synod.server.resp;

import io.synod.api.host.Host;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.server.kv.Operation;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** Follows the replica of one shard at this host, which may come, go and return. Thread-safe. */
final class LocalShard {
  private final Host host;
  private final String group;
  private final AtomicReference<ServiceState> replica = new AtomicReference<>();
  private final AtomicBoolean asking = new AtomicBoolean();
  private volatile boolean used;
  private volatile String problem = "";

  LocalShard(Host host, String group) {
    this.host = host;
    this.group = group;
  }

  /** The replica, if it is known to be a member with data. */
  Optional<ServiceState> serving() {
    used = true;
    return Optional.ofNullable(replica.get()).filter(ServiceState::serves);
  }

  /** Whether no replica runs here, or one with a problem of its own. */
  boolean isInTrouble() {
    ServiceState known = replica.get();
    return known == null || known.isLagging();
  }

  /** Why the replica does not run, to be appended to a sentence; empty if that is not known. */
  String problem() {
    return problem;
  }

  /** Call it regularly while the host should have a copy. An idle replica is left alone. */
  void update() {
    ServiceState known = replica.get();
    if (known == null || !known.serves()) {
      find();
    }
    if (known != null && (used || !known.serves() || known.isLagging()
        || !known.supports(Operation.LOCKSCRIPT.logFormat()))) {
      used = false;
      known.update();
    }
  }

  private void find() {
    if (asking.compareAndSet(false, true)) {
      host.replica(group).whenComplete((found, failure) -> {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        problem = cause == null ? "" : ": " + cause.getMessage();
        Optional.ofNullable(found).flatMap(node -> node).ifPresent(this::follow);
        asking.set(false);
      });
    }
  }

  private void follow(Node node) {
    ServiceState known = replica.get();
    if (known != null && known.node() == node) {
      return;
    }
    ServiceState state = new ServiceState(node);
    replica.set(state);
    node.stopped().whenComplete((done, failure) -> replica.compareAndSet(state, null));
    node.addListener(new NodeListener() {
      @Override
      public void configurationChanged(Era era, Configuration configuration) {
        state.update();
      }
    });
    state.update();
  }
}
