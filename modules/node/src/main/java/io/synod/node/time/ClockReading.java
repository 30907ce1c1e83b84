package io.synod.node.time;

import io.synod.api.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The current time on the clock of one replica, and its possible error. */
record ClockReading(NodeId node, long millis, long errorMillis) {
  /** Clocks that are synchronized by NTP differ by less. */
  static final long TOLERANCE_MILLIS = 500;

  /** A range of times in which several clocks agree, within their errors. */
  record Agreement(long fromMillis, long toMillis) {
    boolean has(ClockReading reading) {
      return reading.latest() >= fromMillis && reading.earliest() <= toMillis;
    }

    long middle() {
      return fromMillis + (toMillis - fromMillis) / 2;
    }
  }

  private long earliest() {
    return millis - errorMillis;
  }

  private long latest() {
    return millis + errorMillis;
  }

  /**
   * Marzullo's algorithm: finds the times on which most of the clocks agree.
   *
   * @param needed the least number of clocks that must agree; otherwise the result is empty
   */
  static Optional<Agreement> agreement(List<ClockReading> clocks, int needed) {
    Agreement best = null;
    long most = needed - 1L;
    // that range begins where the range of one of the clocks begins
    for (ClockReading first : clocks) {
      long from = first.earliest();
      List<ClockReading> same = clocks.stream()
          .filter(clock -> clock.earliest() <= from && from <= clock.latest()).toList();
      if (same.size() > most) {
        most = same.size();
        best =
            new Agreement(from, same.stream().mapToLong(ClockReading::latest).min().orElse(from));
      }
    }
    return Optional.ofNullable(best);
  }

  static String difference(long millis) {
    return Duration.ofMillis(Math.abs(millis)).toSeconds() + " s "
        + (millis > 0 ? "ahead of" : "behind");
  }

  static String differences(List<ClockReading> clocks) {
    List<String> each = new ArrayList<>();
    for (ClockReading other : clocks.subList(1, clocks.size())) {
      each.add(other.node() + " is " + difference(other.millis() - clocks.get(0).millis()) + " "
          + clocks.get(0).node());
    }
    return String.join(", ", each);
  }
}
