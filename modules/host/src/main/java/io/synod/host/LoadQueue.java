package io.synod.host;

import io.synod.peers.timing.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The replicas that somebody needs, and whose states wait for room in the heap, in order. */
final class LoadQueue {
  /** By then the idle replicas have made all the room that they can. */
  private static final long OVERDUE_NANOS = 3 * Durations.PATIENCE;
  /** Limits the failed reservations in one pass, because each may measure the heap. */
  private static final int MOST_REFUSALS = 8;

  private final HostContext context;
  private final Map<LocalReplica, Wait> waits = new LinkedHashMap<>();

  private record Wait(long since, List<Runnable> tasks) {}

  LoadQueue(HostContext context) {
    this.context = context;
  }

  /** Whether that replica may start now; otherwise it waits. Only a small one passes the others. */
  boolean admits(LocalReplica replica) {
    StateRoom room = context.environment().room();
    long number = replica.copy().number();
    if ((isEmpty() || room.bytesOf(number) <= StateRoom.SMALL_BYTES) && room.reserve(number)) {
      remove(replica);
      return true;
    }
    waits.putIfAbsent(replica, new Wait(context.clock().nanos(), new ArrayList<>()));
    return false;
  }

  /**
   * Passes the replicas that have room now to {@code start}. One that is too large holds up no
   * other.
   */
  void admitMore(Consumer<LocalReplica> start) {
    int refused = 0;
    for (LocalReplica replica : List.copyOf(waits.keySet())) {
      boolean isAsked = refused < MOST_REFUSALS;
      if (isAsked && context.environment().room().reserve(replica.copy().number())) {
        remove(replica);
        start.accept(replica);
      } else {
        refused++;
        if (isOverdue(waits.get(replica))) {
          release(waits.get(replica));
          if (isAsked) {
            waits.put(replica, waits.remove(replica)); // to the end
          }
        }
      }
    }
  }

  void remove(LocalReplica replica) {
    Optional.ofNullable(waits.remove(replica)).ifPresent(this::release);
  }

  private void release(Wait wait) {
    wait.tasks().forEach(context.environment()::post);
    wait.tasks().clear();
  }

  /** Runs the task when that replica starts or has a {@link #refusal}. False unless it waits. */
  boolean afterWait(LocalReplica replica, Runnable task) {
    return has(replica) && refusal(replica).isEmpty() && waits.get(replica).tasks().add(task);
  }

  /**
   * Why {@code replica} is refused, if it has waited too long. It still starts when there is room.
   */
  Optional<String> refusal(LocalReplica replica) {
    return Optional.ofNullable(waits.get(replica))
        .filter(this::isOverdue)
        .map(wait -> "the heap has no room for its state of about "
            + (context.environment().room().bytesOf(replica.copy().number()) >> 10)
            + " KB. Give the host more memory (-Xmx), or move groups to other hosts");
  }

  private boolean isOverdue(Wait wait) {
    return context.clock().nanos() - wait.since() >= OVERDUE_NANOS;
  }

  boolean has(LocalReplica replica) {
    return waits.containsKey(replica);
  }

  boolean isEmpty() {
    return waits.isEmpty();
  }
}
