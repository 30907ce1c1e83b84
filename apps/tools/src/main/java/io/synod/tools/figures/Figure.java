package io.synod.tools.figures;

import java.io.IOException;
import java.util.List;

/** A figure of the paper whose measurement can be repeated. */
interface Figure {
  /** The number of the figure in the paper. */
  int number();

  /** Measures the figure; blocks until done. */
  List<Plot> measure(ClusterRunner runner) throws IOException, InterruptedException;

  /** All figures. */
  static List<Figure> all() {
    return List.of(new RegularAgainstFast(), new ConcurrentAgainstConsecutive(),
        new BestThroughput(), new ForcedLogs(), new RecoveryTime());
  }
}
