package io.synod.typed.codec;

import io.synod.api.format.Feature;
import io.synod.api.replication.StateMachine;

/** Which values may be written in a place, beyond those that every release reads. */
public enum AllowedValues {
  /** None: the cluster is below the level of {@link Feature#ORDINARY_VALUES}. */
  BASIC,
  /**
   * Most {@link Undeclared} values. Applications rely on requests without null and without a
   * comparator of the client's choice: an exception in {@code apply} would stop all replicas.
   */
  REQUEST,
  /**
   * Also null and comparators, in what the application itself has made. It brings
   * {@link Feature#COMPARABLE_BYTES}, which has the same level.
   */
  FULL;

  /** For what the application makes at that point of the log. */
  public static AllowedValues of(StateMachine.Context log) {
    return FULL.in(log.logFormat());
  }

  /** These, if a log of that format allows it. */
  AllowedValues in(int logFormat) {
    return Feature.ORDINARY_VALUES.isIn(logFormat) ? this : BASIC;
  }

  boolean includes(AllowedValues other) {
    return compareTo(other) >= 0;
  }
}
