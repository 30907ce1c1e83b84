package io.synod.host;

import io.synod.peers.timing.Durations;
import java.util.Optional;

/**
 * Notices that the journal does not answer. No replica of the host can vote then, so the host keeps
 * silent: the others treat it as down, go on without it, and move no copies to it. A disk
 * that is only slow gives a warning.
 */
final class DiskWatch {
  /** A disk can be slow for a moment. */
  private static final long HANGS_NANOS = 4 * Durations.WATCH;
  /** Of one late answer, or of several soon after each other. */
  private static final long SLOW_NANOS = 2 * Durations.WATCH;

  private final HostContext context;
  private final HostRecords records;
  /** Since the last question, in time in which this host ran. */
  private long waited;
  private boolean asking;
  private long answers;
  /** The time of the recent late answers. With nothing to write, a slow disk answers at once. */
  private long late;
  private long warnsFor;

  DiskWatch(HostContext context, HostRecords records) {
    this.context = context;
    this.records = records;
  }

  boolean hangs() {
    return asking && waited >= HANGS_NANOS;
  }

  /** The wait counts only behind what waits for the loop, because the answer may be there. */
  void tick(long intervalNanos) {
    if (!asking) {
      count(intervalNanos);
      return;
    }
    long before = answers;
    context.environment().post(() -> {
      if (answers == before) {
        count(intervalNanos);
      }
    });
  }

  private void count(long intervalNanos) {
    boolean hung = hangs();
    waited += intervalNanos;
    boolean isSlow = asking && waited >= Durations.WATCH && late + waited >= SLOW_NANOS;
    warnsFor = isSlow ? Durations.PATIENCE : Math.max(0, warnsFor - intervalNanos);
    if (!hung) {
      problem().ifPresent(context.log()::warn);
    }
    if (!asking && waited >= Durations.WATCH) {
      asking = true;
      waited = 0;
      records.afterSync(this::answered);
    }
  }

  private void answered() {
    if (hangs()) {
      context.log().info("the disk answers again");
    }
    late = waited >= Durations.WATCH ? late + waited : late / 2;
    asking = false;
    answers++;
  }

  Optional<String> warning() {
    return warnsFor > 0 ? Optional.of("the disk of " + context.self() + " needs more than a second"
        + " for an fsync, so clients and leaders avoid the host. Check the disk")
        : Optional.empty();
  }

  Optional<String> problem() {
    return hangs() ? Optional.of("the disk of " + context.self() + " does not answer, so the host"
        + " takes no part until it does. Check the disk") : Optional.empty();
  }
}
