package io.synod.replication.machine;

import io.synod.api.model.InstanceId;
import java.util.ArrayDeque;

/** Since when the oldest decision has waited that is not applied. Loop thread only. */
final class BacklogAge {
  private static final long FINEST_NANOS = 10_000_000;
  /** The age may be too high by this part. So a backlog of any length needs few marks. */
  private static final int PART = 16;

  private final ArrayDeque<Mark> marks = new ArrayDeque<>(2);
  private InstanceId decided = InstanceId.NONE;

  /** The instances from {@code first} up to the next mark were decided at that time or later. */
  private record Mark(InstanceId first, long nanos) {}

  void decided(InstanceId upTo, long now) {
    if (marks.isEmpty()
        || now - marks.getLast().nanos() >= Math.max(FINEST_NANOS, nanos(now) / PART)) {
      marks.add(new Mark(decided.next(), now));
    }
    decided = upTo;
  }

  InstanceId decided() {
    return decided;
  }

  void applied(InstanceId upTo) {
    if (!upTo.before(decided)) {
      decided = upTo;
      marks.clear();
      return;
    }
    Mark oldest = marks.remove();
    while (!marks.isEmpty() && marks.peek().first().minus(upTo) <= 1) {
      oldest = marks.remove();
    }
    marks.addFirst(oldest);
  }

  long nanos(long now) {
    return marks.isEmpty() ? 0 : now - marks.peek().nanos();
  }
}
