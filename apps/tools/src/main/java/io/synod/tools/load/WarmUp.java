package io.synod.tools.load;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * How long a load has run before its measurement.
 *
 * @param level false if the time was up before the speed was level
 */
public record WarmUp(double seconds, boolean level) {
  private static final long STEP_MILLIS = 1_000;

  /** Blocks until the plateau or the limit is reached. The observer gets each second. */
  public static WarmUp of(
      Traffic running, Plateau plateau, long mostMillis, Consumer<Stretch> observer)
      throws InterruptedException {
    long start = System.nanoTime();
    LongSupplier left = () -> mostMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    while (!plateau.isReached() && left.getAsLong() > 0) {
      long before = ProcessWork.compiledMillis();
      long millis = Math.min(left.getAsLong(), STEP_MILLIS);
      Stretch step = running.measure(millis);
      double compiled = (ProcessWork.compiledMillis() - before) / 1e3 / step.seconds();
      if (millis == STEP_MILLIS) {
        plateau.add(running.speed(step), compiled);
        observer.accept(step);
      }
      if (compiled > Plateau.MAX_COMPILING && !plateau.isReached()) {
        running.yieldToCompiler(left.getAsLong() - 2 * STEP_MILLIS);
      }
    }
    return new WarmUp((System.nanoTime() - start) / 1e9, plateau.isReached());
  }
}
