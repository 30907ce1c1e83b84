package io.synod.benchmarks.aeron;

import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;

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
