package io.synod.runtime.node;

import io.synod.api.effect.Clock;

/** The clocks of this machine. */
final class SystemClock implements Clock {
  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }
}
