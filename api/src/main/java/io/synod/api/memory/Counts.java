package io.synod.api.memory;

import io.synod.api.abd.AbdStatistics;

/**
 * Counts the operations of one node since its start.
 *
 * @deprecated Use {@link AbdStatistics}.
 */
@Deprecated
public record Counts(long reads, long writes, long propagations, long agreed, long announced) {
  /** No operation. */
  public static final Counts NONE = new Counts(0, 0, 0, 0, 0);

  /** The sum of both. */
  public Counts plus(Counts other) {
    return new Counts(
        reads + other.reads, writes + other.writes, propagations + other.propagations,
        agreed + other.agreed, announced + other.announced);
  }
}
