package io.synod.node.time;

import io.synod.api.message.ReplicationMessage.TimeReply;
import io.synod.peers.timing.Schedule;
import java.time.Duration;

/** The last answer of a peer about its time, and when it arrived. */
record PeerTime(TimeReply time, long atNanos) {
  /** Values of {@link TimeReply#ageNanos} if the age of the newest entry is not known. */
  static final long RESTARTED = -1;
  static final long UNCERTAIN = -2;
  /** An older answer says nothing about a clock any more. */
  static final long FRESH_NANOS = 5 * Schedule.COMPARE_CLOCKS.nanos();
  /** An answer that took longer would understate the time that has passed. */
  private static final long QUICK_NANOS = Duration.ofMillis(250).toNanos();

  /** Half of the round trip; the answer was written at some time during it. */
  long halfTripNanos() {
    return (atNanos - time.asked()) / 2;
  }

  /**
   * Whether the answer took less than this time. False for an answer to a request from before a
   * restart, which used another clock.
   */
  boolean arrivedWithin(long nanos) {
    return halfTripNanos() >= 0 && halfTripNanos() < nanos;
  }

  /** A replica that was not stopped knows how much time has passed since its newest entry. */
  boolean knowsAge() {
    return time.ageNanos() >= 0;
  }

  boolean hasExactAge() {
    return knowsAge() && arrivedWithin(QUICK_NANOS);
  }

  /** The age of the peer's newest entry at this moment. */
  long ageNanos(long now) {
    return time.ageNanos() + now - atNanos;
  }
}
