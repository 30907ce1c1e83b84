package io.synod.benchmarks.jraft;

import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.Deployment;
import java.util.Optional;

/** Provides SOFAJRaft with its default settings. */
public final class JraftProvider implements ComparedSystem.Provider {
  @Override
  public String name() {
    return "jraft";
  }

  @Override
  public ComparedSystem start(Setup setup, Wiring wiring) throws Exception {
    return JraftSystem.start(setup, wiring);
  }

  @Override
  public Optional<String> lacks(Deployment deployment) {
    return deployment.remote()
        ? Optional.of("it has no client; applications define their own") : Optional.empty();
  }
}
