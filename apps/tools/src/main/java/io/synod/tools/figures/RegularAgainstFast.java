package io.synod.tools.figures;

import io.synod.tools.report.Numbers;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Figure 23: throughput by number of processes, for each algorithm and each choice of broadcasters.
 */
final class RegularAgainstFast implements Figure {
  /** In the paper, the leader should not broadcast if there are more processes than this. */
  private static final int PAPER_CROSSING = 12;
  private static final Plot.Axes AXES = new Plot.Axes("processes", "messages/s", false);

  @Override
  public int number() {
    return 23;
  }

  @Override
  public List<Plot> measure(ClusterRunner runner) throws IOException, InterruptedException {
    TreeMap<Integer, Measured> regular = new TreeMap<>();
    TreeMap<Integer, Measured> consecutive = new TreeMap<>();
    Map<Broadcasters, TreeMap<Integer, Measured>> fast = new EnumMap<>(Broadcasters.class);
    for (int n : runner.plan().processes()) {
      runner.show(number(), n + " processes, regular");
      regular.put(n, runner.throughput(ClusterSetup.regular(n)));
      runner.show(number(), n + " processes, fast, one instance at a time");
      consecutive.put(n, runner.throughput(ClusterSetup.fast(n).consecutive()));
      try (Measurement measurement = runner.start(ClusterSetup.fast(n))) {
        for (Broadcasters who : Broadcasters.values()) {
          runner.show(number(), n + " processes, fast, broadcasting: " + who.text());
          fast.computeIfAbsent(who, key -> new TreeMap<>()).put(n, measurement.throughput(who));
        }
      }
    }
    return List.of(
        algorithms(Curve.of("regular", regular), Curve.of("fast", fast.get(Broadcasters.ALL)),
            Curve.of("fast, one instance at a time", consecutive)),
        broadcasters(fast.entrySet().stream()
            .map(e -> Curve.of(e.getKey().text(), e.getValue())).toList()));
  }

  static Plot algorithms(Curve regular, Curve fast, Curve consecutive) {
    return new Plot("23a", "regular against fast, all broadcast", AXES,
        List.of(regular, fast, consecutive), shape(regular, fast));
  }

  private static String shape(Curve regular, Curve fast) {
    double atFirst = fast.first().y() / regular.first().y();
    double atLast = fast.last().y() / regular.last().y();
    boolean higher = fast.points().stream()
        .allMatch(point -> point.y() > regular.at(point.x()).orElseThrow());
    String faster = "Fast delivers " + CurveShape.times(atFirst) + " times what regular does at "
        + Numbers.whole(fast.first().x()) + " processes";
    if (fast.isOnePoint()) {
      return faster + CurveShape.paper("fast is higher", higher, atFirst, regular, fast) + ".";
    }
    double lessRegular = CurveShape.change(regular);
    double lessFast = CurveShape.change(fast);
    return faster + " and " + CurveShape.times(atLast) + " times at "
        + Numbers.whole(fast.last().x())
        + CurveShape.paper("fast is higher", higher, fast.mean() / regular.mean(), regular, fast)
        + "; "
        + CurveShape.span(fast, "processes") + " regular goes to " + CurveShape.times(lessRegular)
        + " and fast to " + CurveShape.times(lessFast) + " of where it was"
        + CurveShape.paper("both fall", lessRegular < 1 && lessFast < 1) + ".";
  }

  static Plot broadcasters(List<Curve> curves) {
    return new Plot("23b", "fast, by who broadcasts", AXES, curves, shape(curves));
  }

  /** Compares the cases in their order. */
  private static String shape(List<Curve> curves) {
    Curve leader = curves.get(Broadcasters.LEADER.ordinal());
    Curve another = curves.get(Broadcasters.ANOTHER.ordinal());
    Curve others = curves.get(Broadcasters.OTHERS.ordinal());
    Curve all = curves.get(Broadcasters.ALL.ordinal());
    Curve lowest =
        Collections.min(List.of(another, others, all), Comparator.comparingDouble(Curve::mean));
    double aboveLeader = lowest.mean() / leader.mean();
    double aboveOthers = all.mean() / others.mean();
    return "On average one other process delivers "
        + CurveShape.times(another.mean() / leader.mean())
        + " times what the leader alone does, all but the leader "
        + CurveShape.times(others.mean() / leader.mean())
        + " and all " + CurveShape.times(all.mean() / leader.mean()) + " times"
        + CurveShape.paper(
            "the leader alone is lowest", aboveLeader > 1, aboveLeader, lowest, leader)
        + "; all deliver " + CurveShape.times(aboveOthers) + " times what all but the leader do"
        + CurveShape.paper("all deliver more up to " + PAPER_CROSSING + " processes",
            aboveOthers >= 1, aboveOthers, all, others) + ".";
  }
}
