package io.synod.tools.report;

import java.util.Collection;
import java.util.Locale;

/** Statistics, rounding and formats for results. The formats do not depend on the locale. */
public final class Numbers {
  private Numbers() {}

  /** The middle value, or the higher of two, so that the result is one that was measured. */
  public static double median(Collection<? extends Number> values) {
    return sorted(values)[values.size() / 2];
  }

  /** The middle value, or the mean of two. */
  public static double interpolatedMedian(Collection<? extends Number> values) {
    return (sorted(values)[(values.size() - 1) / 2] + median(values)) / 2;
  }

  private static double[] sorted(Collection<? extends Number> values) {
    return values.stream().mapToDouble(Number::doubleValue).sorted().toArray();
  }

  public static double tenths(double value) {
    return Math.round(value * 10) / 10.0;
  }

  public static double hundredths(double value) {
    return Math.round(value * 100) / 100.0;
  }

  public static String whole(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  /** For example "12,346". */
  public static String whole(double value) {
    return text(value, 0);
  }

  /** For example "12,345.7" with one decimal. */
  public static String text(double value, int decimals) {
    return String.format(Locale.ROOT, "%,." + decimals + "f", value);
  }
}
