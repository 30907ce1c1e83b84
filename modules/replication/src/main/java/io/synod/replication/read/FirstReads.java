package io.synod.replication.read;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.plugin.NodeContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Holds back the first read indices of a leader until its log has the current time. Otherwise these
 * reads would show keys and leases that ended while the cluster was down. They also wait for
 * the origin of the state, and for the notes that it awaits. Loop thread only.
 */
final class FirstReads {
  /** Reads must go on if the leader cannot write. */
  private static final long LONGEST_NANOS = Duration.ofSeconds(2).toNanos();

  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final List<LongConsumer> held = new ArrayList<>();
  private final BooleanSupplier timeIsMissing;
  private boolean released;
  private long heldSince;

  FirstReads(NodeContext context, TotalOrderBroadcast broadcast, BooleanSupplier timeIsMissing) {
    this.context = context;
    this.broadcast = broadcast;
    this.timeIsMissing = timeIsMissing;
  }

  /** Passes a confirmed index to {@code receiver}, or later a higher one. */
  void pass(long index, LongConsumer receiver) {
    if (released || index == ReadService.NOT_LEADING) {
      receiver.accept(index);
    } else if (!held.isEmpty()) {
      held.add(receiver);
    } else if (timeIsMissing.getAsBoolean()) {
      heldSince = context.clock().nanos();
      held.add(receiver);
    } else {
      released = true;
      receiver.accept(index);
    }
  }

  void endOfTurn() {
    if (!broadcast.leading()) {
      released = false;
      held.clear(); // the next leader is asked again
    } else if (!held.isEmpty() && (isOverdue() || !timeIsMissing.getAsBoolean())) {
      released = true;
      held.forEach(receiver -> receiver.accept(broadcast.decided().number()));
      held.clear();
    }
  }

  private boolean isOverdue() {
    return context.clock().nanos() - heldSince >= LONGEST_NANOS;
  }
}
