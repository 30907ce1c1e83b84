package io.synod.runtime.node.loop;

import io.synod.api.effect.Clock;

/** The clocks of this machine. */
public final class SystemClock implements Clock {
  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }
}
