package io.synod.peers.liveness;

/**
 * Where to call a peer that does not answer. It may have moved to the address in this machine's
 * file, or that file may be out of date. So both addresses get their turn.
 *
 * @param turnNanos long enough for a connection and an answer
 */
public record AddressTurns(long turnNanos) {
  /** The address after that time without an answer. */
  public <A> A after(long silentNanos, A first, A other) {
    return silentNanos / turnNanos % 2 == 0 ? first : other;
  }
}
