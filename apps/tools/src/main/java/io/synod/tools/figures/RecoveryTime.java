package io.synod.tools.figures;

import io.synod.tools.report.Numbers;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;

/** Figure 27: the recovery time of a process, by the number of messages that it retrieves. */
final class RecoveryTime implements Figure {
  private static final int PROCESSES = 3;

  @Override
  public int number() {
    return 27;
  }

  @Override
  public List<Plot> measure(ClusterRunner runner) throws IOException, InterruptedException {
    TreeMap<Integer, Measured> measured = new TreeMap<>();
    try (Measurement measurement = runner.start(ClusterSetup.fast(PROCESSES).withoutSnapshots())) {
      measurement.fill(1);
      measurement.recoveryMillis(); // the JVM still compiles during the first restarts
      for (int messages : runner.plan().messages()) {
        runner.show(number(), "delivering " + messages + " messages");
        measurement.fill(messages);
        runner.show(number(), "retrieving " + messages + " messages");
        measured.put(messages, measurement.recoveryMillis());
      }
    }
    return List.of(plot(Curve.of("recovery", measured)));
  }

  static Plot plot(Curve recovery) {
    return new Plot("27", "recovery time by messages retrieved",
        new Plot.Axes("messages retrieved", "ms", false), List.of(recovery), shape(recovery));
  }

  private static String shape(Curve recovery) {
    if (recovery.isOnePoint()) {
      return "With " + Numbers.whole(recovery.first().x())
          + " messages to retrieve a process is"
          + " back after " + Numbers.whole(recovery.first().y()) + " ms.";
    }
    double growth = recovery.last().y() - recovery.first().y();
    double thousands = (recovery.last().x() - recovery.first().x()) / 1_000;
    return "F" + CurveShape.span(recovery, "messages retrieved").substring(1)
        + " recovery goes from "
        + Numbers.whole(recovery.first().y()) + " to " + Numbers.whole(recovery.last().y())
        + " ms, "
        + CurveShape.times(growth / thousands) + " ms more for each thousand"
        + CurveShape.paper("it grows with the number of messages retrieved", growth > 0) + ".";
  }
}
