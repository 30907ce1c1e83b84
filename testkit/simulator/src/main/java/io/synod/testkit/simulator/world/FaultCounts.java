package io.synod.testkit.simulator.world;

import io.synod.testkit.simulator.FaultKind;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** The number of faults of each kind in one run. */
public final class FaultCounts {
  private final long[] counts = new long[FaultKind.values().length];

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
