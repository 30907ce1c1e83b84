package io.synod.tools.load;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether the speed of a system is level. It compares the halves of a long period, because
 * a slow climb disappears in the noise between neighbouring seconds. A climb can also rest while
 * the JVM compiles, so the compiler must be quiet too. For one thread.
 */
public final class Plateau {
  /** The part of the time in which a warm JVM may compile. */
  static final double MAX_COMPILING = 0.1;
  private static final double MAX_RISE = 0.03;
  private static final double MAX_FALL = 0.1;

  private final int leastSeconds;
  private final List<Double> speeds = new ArrayList<>();
  private final List<Double> compiling = new ArrayList<>();

  private Plateau(int leastSeconds) {
    this.leastSeconds = leastSeconds;
  }

  /** For the first load of a process. */
  public static Plateau ofNewJvm() {
    return new Plateau(20);
  }

  /** For a system that has already warmed up under another load. */
  public static Plateau ofWarmJvm() {
    return new Plateau(6);
  }

  /** Adds the speed in one second, and the part of it in which the JVM has compiled. */
  void add(double speed, double compiled) {
    speeds.add(speed);
    compiling.add(compiled);
  }

  /** The period is at least the last third of the warm-up, since a long climb is a slow one. */
  boolean isReached() {
    int end = speeds.size();
    if (end < leastSeconds) {
      return false;
    }
    int half = Math.max(leastSeconds, end / 3) / 2;
    double earlier = mean(speeds.subList(end - 2 * half, end - half));
    double later = mean(speeds.subList(end - half, end));
    return later > earlier * (1 - MAX_FALL) && later <= earlier * (1 + MAX_RISE)
        && mean(compiling.subList(end - half, end)) <= MAX_COMPILING;
  }

  private static double mean(List<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
  }
}
