package io.synod.tools.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * How long a load has run before its measurement.
 *
 * @param level false if the time was up before the speed was level
 * @param speeds for each second under load
 */
public record WarmUp(double seconds, boolean level, List<Double> speeds) {
  private static final long STEP_MILLIS = 1_000;
  private static final int LAST_SECONDS = 10;

  /** After how many seconds under load it first had that part of its last speed. */
  public long secondsUntil(double part) {
    double last = speeds.stream().skip(Math.max(0, speeds.size() - LAST_SECONDS))
        .mapToDouble(Double::doubleValue).average().orElse(0);
    return speeds.stream().takeWhile(speed -> speed < part * last).count();
  }

  /** Blocks until the plateau or the limit is reached. The observer gets each second. */
  public static WarmUp of(
      Traffic running, Plateau plateau, long mostMillis, Consumer<Stretch> observer)
      throws InterruptedException {
    long start = System.nanoTime();
    LongSupplier left = () -> mostMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    List<Double> speeds = new ArrayList<>();
    while (!plateau.isReached() && left.getAsLong() > 0) {
      long before = ProcessWork.compiledMillis();
      long millis = Math.min(left.getAsLong(), STEP_MILLIS);
      Stretch step = running.measure(millis);
      double compiled = (ProcessWork.compiledMillis() - before) / 1e3 / step.seconds();
      if (millis == STEP_MILLIS) {
        speeds.add(running.speed(step));
        plateau.add(running.speed(step), compiled);
        observer.accept(step);
      }
      if (compiled > Plateau.MAX_COMPILING && !plateau.isReached()) {
        running.yieldToCompiler(left.getAsLong() - 2 * STEP_MILLIS);
      }
    }
    return new WarmUp((System.nanoTime() - start) / 1e9, plateau.isReached(), speeds);
  }
}
