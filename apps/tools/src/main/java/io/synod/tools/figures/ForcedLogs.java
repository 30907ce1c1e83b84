package io.synod.tools.figures;

import java.io.IOException;
import java.util.List;
import java.util.TreeMap;

/** Figure 26: with and without forced logs, for concurrent batches and for single messages. */
final class ForcedLogs implements Figure {
  /** The limit for the paper's word "minimal", for which it gives no number. */
  private static final double MINIMAL = 1.5;
  private static final Plot.Axes AXES = new Plot.Axes("processes", "messages/s", false);

  @Override
  public int number() {
    return 26;
  }

  @Override
  public List<Plot> measure(ClusterRunner runner) throws IOException, InterruptedException {
    TreeMap<Integer, Measured> batched = new TreeMap<>();
    TreeMap<Integer, Measured> batchedWithout = new TreeMap<>();
    TreeMap<Integer, Measured> single = new TreeMap<>();
    TreeMap<Integer, Measured> singleWithout = new TreeMap<>();
    for (int n : runner.plan().processes()) {
      ClusterSetup fast = ClusterSetup.fast(n);
      ClusterSetup perMessage = fast.consecutive().perMessage();
      runner.show(number(), n + " processes, batches");
      batched.put(n, runner.throughput(fast));
      batchedWithout.put(n, runner.throughput(fast.withoutForcedLogs()));
      runner.show(number(), n + " processes, an instance per message");
      single.put(n, runner.throughput(perMessage));
      singleWithout.put(n, runner.throughput(perMessage.withoutForcedLogs()));
    }
    return List.of(
        batches(Curve.of("forced", batched), Curve.of("none", batchedWithout)),
        perMessage(Curve.of("forced", single), Curve.of("none", singleWithout),
            gain(Curve.of("forced", batched), Curve.of("none", batchedWithout))));
  }

  static Plot batches(Curve forced, Curve none) {
    double gain = gain(forced, none);
    return new Plot("26a", "forced logs against none, an instance per batch", AXES,
        List.of(forced, none), "Without forced logs " + CurveShape.times(gain) + " times as much is"
        + " delivered on average when instances hold batches"
        + CurveShape.paper("the gain is minimal", gain < MINIMAL, gain, forced, none) + ".");
  }

  static Plot perMessage(Curve forced, Curve none, double gainOfBatches) {
    double gain = gain(forced, none);
    return new Plot("26b", "forced logs against none, one instance per message in turn", AXES,
        List.of(forced, none), "Without forced logs " + CurveShape.times(gain) + " times as much is"
        + " delivered on average when each message has an instance of its own, one after the"
        + " other" + CurveShape.paper("forced logs cost far more than with batches",
            gain > gainOfBatches) + ".");
  }

  /** How many times as much is delivered without forced logs, on average. */
  private static double gain(Curve forced, Curve none) {
    return none.mean() / forced.mean();
  }
}
