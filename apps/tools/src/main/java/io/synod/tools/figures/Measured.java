package io.synod.tools.figures;

import java.util.Arrays;

/**
 * The median of several measurements of the same thing.
 *
 * @param noise the relative difference between them
 */
record Measured(double middle, double noise) {
  static Measured of(double... values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    double middle = sorted[sorted.length / 2];
    return new Measured(middle, (sorted[sorted.length - 1] - sorted[0]) / Math.max(middle, 1));
  }
}
