package io.synod.tools.figures;

import io.synod.server.cli.Progress;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.load.ClosedLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.ScheduledExecutorService;

/** Starts one cluster after the other for measurements. For one thread; blocks. */
final class ClusterRunner implements AutoCloseable {
  private final FigurePlan plan;
  private final NodeStarter starter;
  private final Progress progress;
  private final ScheduledExecutorService later = ClosedLoop.retries();

  ClusterRunner(FigurePlan plan, NodeStarter starter, Progress progress) {
    this.plan = plan;
    this.starter = starter;
    this.progress = progress;
  }

  FigurePlan plan() {
    return plan;
  }

  /** Shows the user what is measured next. */
  void show(int figure, String what) {
    progress.show("figure " + figure + ": " + what);
  }

  /** Starts a cluster and waits for its leader. The caller must close it. */
  Measurement start(ClusterSetup setup) throws IOException, InterruptedException {
    Measurement measurement = new Measurement(
        plan, setup, Files.createTempDirectory(plan.directory(), "trial-"), later, starter);
    try {
      measurement.start();
      return measurement;
    } catch (RuntimeException | InterruptedException e) {
      measurement.close();
      throw e;
    }
  }

  /** The throughput of a cluster in which all processes broadcast as much as they can. */
  Measured throughput(ClusterSetup setup) throws IOException, InterruptedException {
    try (Measurement measurement = start(setup)) {
      return measurement.throughput(Broadcasters.ALL);
    }
  }

  /** Lets the JVM compile the code before it is measured. */
  void warmUp() throws IOException, InterruptedException {
    progress.show("warming up");
    for (ClusterSetup setup : new ClusterSetup[] {ClusterSetup.regular(3), ClusterSetup.fast(3)}) {
      throughput(setup);
    }
  }

  @Override
  public void close() {
    later.shutdownNow();
  }
}
