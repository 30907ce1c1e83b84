package io.synod.tools.figures;

import io.synod.tools.report.Numbers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Figure 24: concurrent and consecutive instances under increasing load, by number of processes.
 */
final class ConcurrentAgainstConsecutive implements Figure {
  private static final List<Integer> OUTSTANDING = List.of(1, 4, 16, 64, 256, 1_024);
  /** Smaller differences count as noise. */
  private static final double NOISE = 1.05;
  private static final Plot.Axes AXES = new Plot.Axes("outstanding in all", "messages/s", true);

  @Override
  public int number() {
    return 24;
  }

  @Override
  public List<Plot> measure(ClusterRunner runner) throws IOException, InterruptedException {
    TreeMap<Integer, List<Curve>> measured = new TreeMap<>();
    for (int n : runner.plan().processes()) {
      measured.put(n, curves(runner, ClusterSetup.fast(n)));
    }
    return plots(measured);
  }

  /** Measures both in turn, so that other load on the machine affects both. */
  private List<Curve> curves(ClusterRunner runner, ClusterSetup fast)
      throws IOException, InterruptedException {
    TreeMap<Integer, Measured> concurrent = new TreeMap<>();
    TreeMap<Integer, Measured> consecutive = new TreeMap<>();
    try (Measurement many = runner.start(fast);
        Measurement one = runner.start(fast.consecutive())) {
      for (int outstanding : OUTSTANDING) {
        runner.show(number(), fast.processes() + " processes, " + outstanding + " outstanding");
        concurrent.put(outstanding, many.throughput(Broadcasters.ALL, outstanding));
        consecutive.put(outstanding, one.throughput(Broadcasters.ALL, outstanding));
      }
    }
    return List.of(
        Curve.of("concurrent", concurrent), Curve.of("consecutive", consecutive));
  }

  /** One plot for each number of processes. The last one also has the text about all of them. */
  static List<Plot> plots(TreeMap<Integer, List<Curve>> measured) {
    List<Plot> plots = new ArrayList<>();
    measured.forEach((processes, curves) -> {
      String shape = shape(processes, curves.get(0), curves.get(1));
      boolean last = processes.equals(measured.lastKey()) && measured.size() > 1;
      plots.add(new Plot("24" + (char) ('a' + plots.size()),
          "concurrent against consecutive, " + processes + " processes", AXES, curves,
          last ? shape + " " + byProcesses(measured) : shape));
    });
    return plots;
  }

  private static String byProcesses(TreeMap<Integer, List<Curve>> measured) {
    double few = greatestGain(measured.firstEntry().getValue());
    double many = greatestGain(measured.lastEntry().getValue());
    return "The greatest gain is " + CurveShape.times(few) + " times at " + measured.firstKey()
        + " processes and " + CurveShape.times(many) + " at " + measured.lastKey()
        + CurveShape.paper("the more processes, the less difference", many < few) + ".";
  }

  private static double greatestGain(List<Curve> curves) {
    return gain(best(curves.get(0), curves.get(1)), curves.get(1));
  }

  private static String shape(int processes, Curve concurrent, Curve consecutive) {
    Curve.Point best = best(concurrent, consecutive);
    double atLast = gain(concurrent.last(), consecutive);
    boolean diminishes =
        gain(best, consecutive) > NOISE && atLast < gain(best, consecutive) / NOISE;
    return "At " + processes + " processes concurrent instances deliver "
        + CurveShape.times(gain(concurrent.first(), consecutive))
        + " times what consecutive ones do"
        + " with " + Numbers.whole(concurrent.first().x()) + " outstanding, at most "
        + CurveShape.times(gain(best, consecutive)) + " times with " + Numbers.whole(best.x())
        + ", and "
        + CurveShape.times(atLast) + " times with " + Numbers.whole(concurrent.last().x())
        + CurveShape.paper("concurrent is better at first, and less so as the load grows",
            diminishes, furthest(concurrent, consecutive), concurrent, consecutive)
        + ".";
  }

  private static Curve.Point best(Curve concurrent, Curve consecutive) {
    return concurrent.points().stream()
        .max(Comparator.comparingDouble(point -> gain(point, consecutive))).orElseThrow();
  }

  /** The largest gain or loss. */
  private static double furthest(Curve concurrent, Curve consecutive) {
    return concurrent.points().stream().map(point -> gain(point, consecutive))
        .max(Comparator.comparingDouble(gain -> Math.abs(gain - 1))).orElseThrow();
  }

  private static double gain(Curve.Point concurrent, Curve consecutive) {
    return concurrent.y() / consecutive.at(concurrent.x()).orElseThrow();
  }
}
