package io.synod.host;

import io.synod.peers.timing.Durations;
import java.util.Optional;

/**
 * Notices that the journal does not answer. No replica of the host can vote then, so the host keeps
 * silent: the others treat it as down, go on without it, and move no copies to it.
 */
final class DiskWatch {
  /** A disk can be slow for a moment. */
  private static final long HANGS_NANOS = 4 * Durations.WATCH;

  private final HostContext context;
  private final HostRecords records;
  /** Since the last question, in time in which this host ran. */
  private long waited;
  private boolean asking;

  DiskWatch(HostContext context, HostRecords records) {
    this.context = context;
    this.records = records;
  }

  boolean hangs() {
    return asking && waited >= HANGS_NANOS;
  }

  void tick(long intervalNanos) {
    boolean hung = hangs();
    waited += intervalNanos;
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
    asking = false;
  }

  Optional<String> problem() {
    return hangs() ? Optional.of("the disk of " + context.self() + " does not answer, so the host"
        + " takes no part until it does. Check the disk") : Optional.empty();
  }
}
