package io.synod.benchmarks.ratis;

import io.synod.tools.bench.move.ReconfigurableSystem;
import java.io.IOException;
import java.nio.file.Path;

/** Provides Apache Ratis over gRPC, with its default settings, for {@code synod bench --move}. */
public final class RatisProvider implements ReconfigurableSystem.Provider {
  @Override
  public String name() {
    return "ratis";
  }

  @Override
  public ReconfigurableSystem start(int voters, Path directory) throws IOException {
    return MovingRatis.start(voters, directory);
  }
}
