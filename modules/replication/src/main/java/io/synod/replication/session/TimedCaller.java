package io.synod.replication.session;

import io.synod.api.message.CallerTime;
import io.synod.replication.machine.Deadline;
import java.util.Optional;

/** The receiver of an outcome, if it knows for how long the caller waits. */
public interface TimedCaller {
  /** Empty if the caller has not told it. */
  Optional<CallerTime.Limit> limit();

  /** {@link Long#MAX_VALUE} unless the client is closing. */
  default long nanosUntilClose() {
    return Long.MAX_VALUE;
  }

  /** That of a request which arrives now. The time-out of the node stands in for an unknown one. */
  static Deadline deadline(Object listener, long now, long nodeTimeoutNanos) {
    return listener instanceof TimedCaller caller && caller.limit().isPresent()
        ? Deadline.of(caller.limit().get(), now, nodeTimeoutNanos)
        : Deadline.after(now, nodeTimeoutNanos);
  }
}
