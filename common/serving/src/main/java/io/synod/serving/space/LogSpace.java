package io.synod.serving.space;

/** The space for one log. The answers may change from call to call. Any thread. */
public interface LogSpace {
  /** The bytes of decided values that it may keep in the heap. */
  long memory();

  /** The bytes of decided values that it may keep in a journal that other logs use too. */
  default long journal() {
    return Long.MAX_VALUE;
  }

  /** Its part of what all logs of the process have, up to 1. */
  default double share() {
    return 1;
  }
}
