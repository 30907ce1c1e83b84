package io.synod.tools.figures;

import io.synod.tools.report.Numbers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Figure 25: the broadcast rate with the best throughput. */
final class BestThroughput implements Figure {
  /**
   * The limit of commands that wait at a node; with more, all of them would only be answered later.
   */
  private static final int WAITING = 512;
  /** The part of the offered messages that must be delivered for throughput to count as linear. */
  private static final double KEEPS_UP = 0.9;
  private static final Plot.Axes AXES =
      new Plot.Axes("broadcasts/s and process", "messages/s", true);

  @Override
  public int number() {
    return 25;
  }

  @Override
  public List<Plot> measure(ClusterRunner runner) throws IOException, InterruptedException {
    List<Curve> curves = new ArrayList<>();
    for (int n : runner.plan().processes()) {
      TreeMap<Integer, Measured> measured = new TreeMap<>();
      try (Measurement measurement = runner.start(ClusterSetup.fast(n).waitingAtMost(WAITING))) {
        for (int rate : runner.plan().rates()) {
          runner.show(number(), n + " processes, " + rate + " broadcasts/s each");
          measured.put(rate, measurement.throughputAt(rate));
        }
      }
      curves.add(Curve.of(n + " processes", measured));
    }
    return List.of(plot(runner.plan().processes(), curves));
  }

  static Plot plot(List<Integer> processes, List<Curve> curves) {
    List<String> sentences = new ArrayList<>();
    for (int i = 0; i < curves.size(); i++) {
      sentences.add(shape(processes.get(i), curves.get(i)));
    }
    return new Plot("25", "fast, throughput by broadcast rate", AXES, curves,
        sentences.stream().collect(Collectors.joining(" ")));
  }

  private static String shape(int processes, Curve curve) {
    Curve.Point best = curve.highest();
    double linear = curve.points().stream()
        .filter(point -> point.y() >= KEEPS_UP * point.x() * processes)
        .mapToDouble(Curve.Point::x).max().orElse(0);
    double beyond = curve.last().y() / best.y();
    return curve.name() + ": best at " + Numbers.whole(best.x()) + " broadcasts/s each, "
        + Numbers.whole(best.y())
        + " messages/s; nearly all that is offered is delivered up to "
        + Numbers.whole(linear) + ", and at " + Numbers.whole(curve.last().x())
        + " throughput is "
        + CurveShape.times(beyond) + " of the best"
        + CurveShape.paper("linear up to a point, then it falls", linear > 0 && beyond < 1) + ".";
  }
}
