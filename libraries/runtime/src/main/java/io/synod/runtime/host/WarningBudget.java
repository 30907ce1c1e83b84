package io.synod.runtime.host;

import io.synod.api.model.NodeId;
import io.synod.security.SafeLog;
import java.util.concurrent.TimeUnit;

/** One failure can make thousands of groups warn. The log gets the first few. Thread-safe. */
final class WarningBudget {
  private static final SafeLog LOG = SafeLog.of("io.synod.host");
  private static final int LINES = 30;
  private static final long SECONDS = 10;

  private final NodeId host;
  private long began = System.nanoTime();
  private long asked;

  WarningBudget(NodeId host) {
    this.host = host;
  }

  /** Whether one more warning may be logged now. */
  synchronized boolean mayWarn() {
    if (System.nanoTime() - began >= TimeUnit.SECONDS.toNanos(SECONDS)) {
      began = System.nanoTime();
      asked = 0;
    }
    if (++asked == LINES + 1) {
      LOG.warn("[{}] more than {} warnings of groups in {} s: the others are logged as debug."
          + " 'synod groups list' and Host.overview show all problems", host, LINES, SECONDS);
    }
    return asked <= LINES;
  }
}
