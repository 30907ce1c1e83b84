package io.synod.testkit.simulator.host;

import io.synod.host.StateRoom;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** A heap that is always short: each state is large, and one that was unloaded often waits. */
final class CrampedHeap implements StateRoom {
  private static final long STATE_BYTES = 1 << 20;

  private final SeededRandom random;
  private final Set<Long> known = new TreeSet<>();

  CrampedHeap(SeededRandom random) {
    this.random = random;
  }

  @Override
  public void stored(long number, OptionalLong bytes) {
    known.add(number);
  }

  @Override
  public boolean reserve(long number) {
    return known.add(number) || random.nextBoolean();
  }

  @Override
  public long bytesOf(long number) {
    return known.contains(number) ? STATE_BYTES : 0;
  }

  @Override
  public long excess() {
    return STATE_BYTES;
  }
}
