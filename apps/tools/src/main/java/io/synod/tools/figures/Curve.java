package io.synod.tools.figures;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * One curve of a plot.
 *
 * @param points with increasing x, at least one
 */
record Curve(String name, List<Point> points) {
  /** One measured point. {@code noise} is the relative difference between repeated measurements. */
  record Point(double x, double y, double noise) {}

  Curve {
    points = List.copyOf(points);
  }

  /** Creates a curve from the measurement at each x. */
  static Curve of(String name, TreeMap<? extends Number, Measured> measured) {
    return new Curve(name, measured.entrySet().stream().map(e -> new Point(
        e.getKey().doubleValue(), e.getValue().middle(), e.getValue().noise())).toList());
  }

  Point first() {
    return points.get(0);
  }

  Point last() {
    return points.get(points.size() - 1);
  }

  Point highest() {
    return points.stream().max(Comparator.comparingDouble(Point::y)).orElseThrow();
  }

  OptionalDouble at(double x) {
    return points.stream().filter(point -> point.x() == x).mapToDouble(Point::y).findFirst();
  }

  /** The average noise of the points. */
  double noise() {
    return points.stream().mapToDouble(Point::noise).average().orElseThrow();
  }

  double mean() {
    return points.stream().mapToDouble(Point::y).average().orElseThrow();
  }

  boolean isOnePoint() {
    return points.size() == 1;
  }
}
