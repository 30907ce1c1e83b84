package io.synod.testkit.simulator.world;

import io.synod.api.effect.Clock;
import java.util.Optional;

/**
 * The clock of one node, with its own origin and rate, and a wall clock that may be wrong and may
 * jump.
 */
public final class SimulatedClock implements Clock {
  private static final long EPOCH_MILLIS = 1_700_000_000_000L;

  private final EventSimulator simulator;
  /** The clock of the machine, if this is only a view of it. */
  private Optional<SimulatedClock> source = Optional.empty();
  private double rate = 1.0;
  private long baseWorld;
  private long baseLocal;
  private long wallOffsetMillis;

  public SimulatedClock(EventSimulator simulator, long origin) {
    this.simulator = simulator;
    this.baseLocal = origin;
  }

  @Override
  public long nanos() {
    return source.isPresent()
        ? source.get().nanos() : baseLocal + (long) ((simulator.now() - baseWorld) * rate);
  }

  @Override
  public long wallMillis() {
    return EPOCH_MILLIS + simulator.now() / EventSimulator.MILLI + wallError();
  }

  /** From now on this clock advances by {@code newRate} seconds per second of virtual time. */
  public void rate(double newRate) {
    baseLocal = nanos();
    baseWorld = simulator.now();
    rate = newRate;
  }

  /** By how much the wall clock is ahead. */
  public long wallError() {
    return wallOffsetMillis + (source.isPresent() ? source.get().wallError() : 0);
  }

  public void jumpWall(long millis) {
    wallOffsetMillis += millis;
  }

  /** The virtual time for a delay by this clock; rounded up, so that a timer is never early. */
  public long worldDelay(long localNanos) {
    return rate == 1.0 ? localNanos : (long) Math.ceil(localNanos / rate) + 1;
  }

  /** Shows what this clock shows, but its wall clock can also be set alone. Not for timers. */
  public SimulatedClock view() {
    SimulatedClock view = new SimulatedClock(simulator, 0);
    view.source = Optional.of(this);
    return view;
  }
}
