package io.synod.benchmarks.ratis;

import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;
import io.synod.tools.cluster.Wiring;
import java.io.IOException;

/** Provides Apache Ratis over gRPC for {@code synod bench --peers}. */
public final class ComparedRatisProvider implements ComparedSystem.Provider {
  @Override
  public String name() {
    return "ratis";
  }

  @Override
  public ComparedSystem start(Setup setup, Wiring wiring) throws IOException {
    return ComparedRatis.start(setup, wiring);
  }
}
