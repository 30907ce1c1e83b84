package io.synod.tools.figures;

import io.synod.tools.report.Numbers;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The median of several measurements of the same thing.
 *
 * @param noise the relative difference between them
 */
record Measured(double middle, double noise) {
  static Measured of(double... values) {
    List<Double> all = Arrays.stream(values).boxed().toList();
    double middle = Numbers.median(all);
    double spread = Collections.max(all) - Collections.min(all);
    return new Measured(middle, spread / Math.max(middle, 1));
  }
}
