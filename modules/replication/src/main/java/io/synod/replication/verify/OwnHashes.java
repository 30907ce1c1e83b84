package io.synod.replication.verify;

import io.synod.api.effect.Snapshots;
import io.synod.api.heap.HeapShortException;
import io.synod.api.message.ReplicationMessage.StateHash;
import io.synod.api.message.ReplicationMessage.StateHash.HashStatus;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.replication.apply.Applier;
import io.synod.replication.apply.UserCode;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Computes the hashes of this replica's state, and keeps the last ones for peers that ask. They are
 * no part of the replicated state. Loop thread only; the content is hashed on another thread.
 */
final class OwnHashes {
  /** Each view keeps old data in memory, and takes a processor. */
  static final int MAX_RUNNING = 2;

  private static final int KEPT = 64;

  private final NodeContext context;
  private final StateMachine machine;
  private final Applier applier;
  private final Snapshots snapshots;
  private final TreeMap<InstanceId, StateHash> hashes = new TreeMap<>();
  private int running;
  private long lastNanos;
  private long earlierNanos;
  private boolean wasOffered;
  private boolean warnedOfHeap;

  OwnHashes(NodeContext context, Applier applier, Snapshots snapshots) {
    this.context = context;
    this.machine = applier.machine();
    this.applier = applier;
    this.snapshots = snapshots;
  }

  /** Whether the state machine has a logical state. Without one, an entry would be useless. */
  boolean areOffered() {
    if (!wasOffered) {
      try {
        Optional<LogicalState> state = machine.logicalState(applier);
        wasOffered = state.isPresent();
        state.ifPresent(view -> view.content().release());
      } catch (Throwable thrown) { // the comparison reports it
        wasOffered = true;
      }
    }
    return wasOffered;
  }

  /** How long a hash takes with its view. A single slow one may have waited, or loaded classes. */
  long usualNanos() {
    return Math.min(lastNanos, earlierNanos);
  }

  /** Hashes the present state. Of several entries in one instance, the first one counts. */
  void begin() {
    InstanceId at = applier.instance();
    if (hashes.containsKey(at)) {
      return;
    } else if (running >= MAX_RUNNING) {
      keep(none(at, "it is still computing " + running + " earlier hashes"));
      return;
    }
    earlierNanos = lastNanos;
    long began = context.clock().nanos();
    Optional<LogicalState> state;
    try {
      state = Objects.requireNonNull(machine.logicalState(applier), "it returned null");
    } catch (Throwable thrown) { // user code may throw anything
      keep(failed(at, "logicalState()", thrown));
      return;
    } finally {
      lastNanos = context.clock().nanos() - began;
    }
    state.ifPresentOrElse(view -> hash(at, view, began),
        () -> keep(none(at, "its state machine does not implement logicalState()")));
  }

  private void hash(InstanceId at, LogicalState state, long began) {
    wasOffered = true;
    running++;
    keep(new StateHash(at, HashStatus.HASHING, "", ""));
    snapshots.hash(state.content(),
        hash -> ended(state, began, new StateHash(at, HashStatus.DONE, state.version(), hash)),
        thrown -> ended(state, began, failed(at, "writeTo() of the logical state", thrown)));
  }

  private StateHash failed(InstanceId at, String method, Throwable thrown) {
    if (!(thrown instanceof HeapShortException)) {
      return none(at, UserCode.threw(method, thrown));
    } else if (!warnedOfHeap) {
      warnedOfHeap = true;
      context.log().warn("skips comparisons of its state while " + thrown.getMessage());
    }
    return none(at, "it has skipped the comparison, because " + thrown.getMessage());
  }

  private void ended(LogicalState state, long began, StateHash result) {
    lastNanos = context.clock().nanos() - began;
    running--;
    keep(result);
    try {
      state.content().release();
    } catch (Throwable thrown) { // as above
      context.log().warn(UserCode.threw("release() of the logical state", thrown));
    }
  }

  private void keep(StateHash hash) {
    hashes.put(hash.instance(), hash);
    if (hashes.size() > KEPT) {
      hashes.values().stream().filter(old -> old.status() != HashStatus.HASHING).findFirst()
          .ifPresent(old -> hashes.remove(old.instance()));
    }
  }

  /** What this replica can say about its state in that instance. */
  StateHash at(InstanceId instance) {
    return hashes.getOrDefault(instance, applier.applied().before(instance)
        ? new StateHash(instance, HashStatus.BEHIND, "", "")
        : none(instance, "it has restarted or caught up with a snapshot meanwhile"));
  }

  private static StateHash none(InstanceId at, String why) {
    return new StateHash(at, HashStatus.NONE, "", why);
  }
}
