package io.synod.tools.figures;

import java.util.Locale;

/** Describes the shape of curves in words, and whether the paper's curves have the same shape. */
final class CurveShape {
  private CurveShape() {}

  /** A ratio as text; a special sign if nothing was delivered to compare with. */
  static String times(double ratio) {
    if (!Double.isFinite(ratio)) {
      return "?";
    }
    return String.format(Locale.ROOT, ratio < 10 ? "%.2f" : "%.0f", ratio);
  }

  /** The paper's statement about its own measurement, and whether it is true here. */
  static String paper(String says, boolean here) {
    return " (the paper: " + says + "; here: " + (here ? "yes" : "no") + ")";
  }

  /**
   * The same for a difference between two curves. If repeated measurements differ by more, the text
   * says that the difference is not significant.
   *
   * @param ratio of the first curve to the second
   */
  static String paper(String says, boolean here, double ratio, Curve one, Curve other) {
    double noise = Math.max(one.noise(), other.noise());
    return Math.abs(ratio - 1) > noise ? paper(says, here)
        : String.format(Locale.ROOT, " (the paper: %s; here: no significant difference, as repeated"
            + " measurements differ by %.0f %%)", says, 100 * noise);
  }

  /** The last value divided by the first one. */
  static double change(Curve curve) {
    return curve.last().y() / curve.first().y();
  }

  /** For example "from 3 to 10 processes". */
  static String span(Curve curve, String what) {
    return String.format(
        Locale.ROOT, "from %,.0f to %,.0f %s", curve.first().x(), curve.last().x(), what);
  }
}
