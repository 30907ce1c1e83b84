package io.synod.benchmarks.jgroups;

import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.Deployment;
import java.util.Optional;

/** Provides jgroups-raft over TCP, with its log in files. */
public final class JgroupsProvider implements ComparedSystem.Provider {
  @Override
  public String name() {
    return "jgroups";
  }

  @Override
  public ComparedSystem start(Setup setup, Wiring wiring) throws Exception {
    return JgroupsSystem.start(setup, wiring);
  }

  @Override
  public Optional<String> lacks(Deployment deployment) {
    return deployment.remote() && deployment.tls()
        ? Optional.of("its client has no TLS") : Optional.empty();
  }
}
