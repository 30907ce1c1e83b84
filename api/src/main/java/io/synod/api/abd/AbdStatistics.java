package io.synod.api.abd;

import io.synod.api.MayGrow;

/**
 * Counts the operations of one node since its start.
 *
 * <p>Later releases may add components.
 *
 * @param propagations reads that had to write back the value that they found
 * @param agreed reads that did not write back because a write quorum had answered with the same
 *     tag
 * @param announced reads that did not write back because the tag was known to be complete
 */
@MayGrow
public record AbdStatistics(long reads, long writes, long propagations, long agreed,
    long announced) {
  /** No operation. */
  public static final AbdStatistics NONE = new AbdStatistics(0, 0, 0, 0, 0);

  /** The sum of both. */
  public AbdStatistics plus(AbdStatistics other) {
    return new AbdStatistics(
        reads + other.reads, writes + other.writes, propagations + other.propagations,
        agreed + other.agreed, announced + other.announced);
  }
}
