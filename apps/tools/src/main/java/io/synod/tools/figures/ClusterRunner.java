package io.synod.tools.figures;

import io.synod.tools.scenario.Run;
import java.io.IOException;

/** Starts one cluster after the other for measurements. For one thread; blocks. */
record ClusterRunner(Run run, FigurePlan plan) {
  /** Shows the user what is measured next. */
  void show(int figure, String what) {
    run.show("figure " + figure + ": " + what);
  }

  /** Starts a cluster and waits for its leader. The caller must close it. */
  Measurement start(ClusterSetup setup) throws IOException, InterruptedException {
    return new Measurement(run.part(), plan, setup);
  }

  /** The throughput of a cluster in which all processes broadcast as much as they can. */
  Measured throughput(ClusterSetup setup) throws IOException, InterruptedException {
    try (Measurement measurement = start(setup)) {
      return measurement.throughput(Broadcasters.ALL);
    }
  }

  /** Lets the JVM compile the code before it is measured. */
  void warmUp() throws IOException, InterruptedException {
    run.show("warming up");
    for (ClusterSetup setup : new ClusterSetup[] {ClusterSetup.regular(3), ClusterSetup.fast(3)}) {
      throughput(setup);
    }
  }
}
