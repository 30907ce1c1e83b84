package io.synod.benchmarks.aeron;

import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.Deployment;
import java.util.Optional;

/** Provides Aeron Cluster. */
public final class AeronProvider implements ComparedSystem.Provider {
  @Override
  public String name() {
    return "aeron";
  }

  @Override
  public ComparedSystem start(Setup setup, Wiring wiring) throws InterruptedException {
    return AeronSystem.start(setup);
  }

  /** Its commands always come from a client. */
  @Override
  public Optional<String> lacks(Deployment deployment) {
    return deployment.tls() ? Optional.of("its free edition has no encryption")
        : deployment.delayMillis() > 0 ? Optional.of("it uses UDP, and --delay only TCP")
        : Optional.empty();
  }
}
