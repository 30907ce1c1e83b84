package io.synod.testkit.simulator.world;

import io.synod.testkit.simulator.FaultKind;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** The number of faults of each kind in one run. */
public final class FaultCounts {
  private final long[] counts = new long[FaultKind.values().length];
  private final Set<FaultKind> demanded = EnumSet.noneOf(FaultKind.class);

  /** That kind takes its next chance, unless it has happened by then. */
  public void demand(FaultKind kind) {
    demanded.add(kind);
  }

  /** Draws whether a fault with that probability happens now, and counts it. */
  public boolean happens(FaultKind kind, double chance, SeededRandom random) {
    boolean does = random.chance(chance) || chance > 0 && of(kind) == 0 && demanded.contains(kind);
    if (does) {
      add(kind);
    }
    return does;
  }

  public void add(FaultKind kind) {
    counts[kind.ordinal()]++;
  }

  public long of(FaultKind kind) {
    return counts[kind.ordinal()];
  }

  /** The kinds that have happened, in the order of the enum; read-only. */
  public Map<FaultKind, Long> toMap() {
    Map<FaultKind, Long> happened = new EnumMap<>(FaultKind.class);
    for (FaultKind kind : FaultKind.values()) {
      if (of(kind) > 0) {
        happened.put(kind, of(kind));
      }
    }
    return Collections.unmodifiableMap(happened);
  }
}
