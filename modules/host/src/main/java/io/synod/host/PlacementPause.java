package io.synod.host;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The pause after a round of placement that has found nothing, because a round looks at all groups.
 * That round may only have lacked room for more moves, so the end of a move ends the pause.
 */
final class PlacementPause {
  private static final long PER_GROUP_NANOS = Duration.ofMillis(1).toNanos() / 2;

  private final Set<String> ordered = new TreeSet<>();
  private long end;

  PlacementPause(long now) {
    end = now;
  }

  /** A round over so many groups has found orders for these. */
  void afterRound(long now, int groups, List<String> withOrders) {
    ordered.addAll(withOrders);
    end = now + (withOrders.isEmpty() ? PER_GROUP_NANOS * groups : 0);
  }

  boolean isOver(long now, Predicate<String> isMoving) {
    if (ordered.removeIf(isMoving.negate())) {
      end = now;
    }
    return now - end >= 0;
  }
}
