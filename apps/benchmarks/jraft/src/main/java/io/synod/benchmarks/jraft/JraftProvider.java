package io.synod.benchmarks.jraft;

import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;

/** Provides SOFAJRaft with its default settings. */
public final class JraftProvider implements ComparedSystem.Provider {
  @Override
  public String name() {
    return "jraft";
  }

  @Override
  public ComparedSystem start(Setup setup) throws Exception {
    return JraftSystem.start(setup);
  }
}
