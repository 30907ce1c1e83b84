package io.synod.replication.verify;

import io.synod.api.effect.Snapshots;
import io.synod.api.heap.HeapShortException;
import io.synod.api.message.ReplicationMessage.StateHash;
import io.synod.api.message.ReplicationMessage.StateHash.HashStatus;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.LogicalState;
import io.synod.replication.apply.Applier;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.apply.UserCode;
import io.synod.replication.machine.Call;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Computes the hashes of this replica's state, and keeps the last ones for peers that ask. They are
 * no part of the replicated state. Loop thread only; the content is hashed on another thread.
 */
final class OwnHashes {
  /** Each view keeps old data in memory, and takes a processor. */
  static final int MAX_RUNNING = 2;

  private static final int KEPT = 64;

  private final NodeContext context;
  private final MachineSide machine;
  private final Snapshots snapshots;
  private final TreeMap<InstanceId, StateHash> hashes = new TreeMap<>();
  /** The machine's thread reads it, and may see a hash that has just ended. */
  private int running;
  /** Machine's thread only. */
  private InstanceId viewed = InstanceId.NONE;
  private long lastNanos;
  private long earlierNanos;
  private boolean wasOffered;
  private boolean wasAsked;
  private boolean isAsking;
  private boolean warnedOfHeap;

  OwnHashes(NodeContext context, MachineSide machine, Snapshots snapshots) {
    this.context = context;
    this.machine = machine;
    this.snapshots = snapshots;
  }

  /**
   * Whether the state machine has a logical state. Without one, an entry would be useless. If it
   * had none, it is asked again for the next call.
   */
  boolean areOffered() {
    if (!wasOffered && !isAsking) {
      isAsking = true;
      whenKnown(any -> isAsking = false);
    }
    return wasOffered;
  }

  /** Whether the state machine has not answered that question yet. */
  boolean mayBeOffered() {
    return !wasAsked;
  }

  boolean isAsking() {
    return isAsking;
  }

  void whenKnown(Consumer<Boolean> then) {
    Consumer<Boolean> answered = answer -> {
      wasAsked = true;
      wasOffered |= answer;
      then.accept(wasOffered);
    };
    machine.calls().ask(Call.of("logicalState()", () -> {
      Optional<LogicalState> state = view();
      state.ifPresent(view -> view.content().release());
      return state.isPresent();
    }, answered).onFailure(thrown -> answered.accept(true))); // the comparison reports the failure
  }

  private Optional<LogicalState> view() {
    Applier applier = machine.applier();
    return Objects.requireNonNull(applier.machine().logicalState(applier), "it returned null");
  }

  /** How long a hash takes with its view. A single slow one may have waited, or loaded classes. */
  long usualNanos() {
    return Math.min(lastNanos, earlierNanos);
  }

  /**
   * On the machine's thread: begins to hash the present state. Of several entries in one instance,
   * the first one counts.
   */
  void begin() {
    InstanceId at = machine.applier().instance();
    if (at.equals(viewed)) {
      return;
    }
    viewed = at;
    if (running >= MAX_RUNNING) {
      machine.later(
          () -> keep(none(at, "it is still computing " + MAX_RUNNING + " earlier hashes")));
      return;
    }
    long began = context.clock().nanos();
    try {
      Optional<LogicalState> state = view();
      machine.later(() -> viewed(at, state, began));
    } catch (Throwable thrown) { // user code may throw anything
      machine.later(() -> keep(failed(at, "logicalState()", thrown)));
    }
  }

  private void viewed(InstanceId at, Optional<LogicalState> state, long began) {
    earlierNanos = lastNanos;
    lastNanos = context.clock().nanos() - began;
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
    String name = "release() of the logical state";
    machine.calls().ask(Call.of(name, () -> {
      state.content().release();
      return state;
    }, any -> {}).onFailure(thrown -> context.log().warn(UserCode.threw(name, thrown))));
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
    return hashes.getOrDefault(instance, machine.applied().before(instance)
        ? new StateHash(instance, HashStatus.BEHIND, "", "")
        : none(instance, "it has restarted or caught up with a snapshot meanwhile"));
  }

  private static StateHash none(InstanceId at, String why) {
    return new StateHash(at, HashStatus.NONE, "", why);
  }
}
