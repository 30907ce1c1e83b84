package io.synod.benchmarks.aeron;

import io.synod.tools.compare.ComparedSystem;
import io.synod.tools.compare.Setup;

/** Provides Aeron Cluster. */
public final class AeronProvider implements ComparedSystem.Provider {
  @Override
  public String name() {
    return "aeron";
  }

  @Override
  public ComparedSystem start(Setup setup) {
    return AeronSystem.start(setup);
  }
}
