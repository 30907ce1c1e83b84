package io.synod.testkit.simulator;

import io.synod.api.MayGrow;

/**
 * What a user does to a single message of a run; see {@link Simulation#changeMessages}. Later
 * releases may add kinds.
 */
@MayGrow
public enum MessageChange {
  /** The message is lost. */
  LOSE,
  /** The message arrives 5 ms later, and others may overtake it. */
  DELAY,
  /** The message arrives a second time. */
  REPEAT,
  /** The receiver crashes instead of handling the message. */
  CRASH
}
