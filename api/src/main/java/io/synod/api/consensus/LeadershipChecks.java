package io.synod.api.consensus;

import io.synod.api.model.Era;
import io.synod.api.model.Reconfigure;
import io.synod.api.register.RoundBasedRegister;

/**
 * Requests of the layer above to confirm that this proposer's ballot is still the highest. They
 * have consecutive numbers, and a confirmation is valid for all requests up to its number.
 *
 * <p>The read of a new round confirms all requests that were made before it began, just like a
 * message for that purpose: a read quorum has promised the proposer's next ballot, so none of these
 * acceptors had promised a higher one. A request that is made during the read needs a confirmation
 * of its own, because promises that are already on their way do not show what was promised and
 * decided since.
 *
 * <p>Once the proposer has written a change that ends its era, another leader may decide values in
 * the next era, unknown to a read quorum of this one. So requests then wait for the next era.
 */
final class LeadershipChecks {
  private boolean stored;
  private long last;
  private long lastBeforeRead;
  private long lastConfirmed;
  /** The era of the last 1c. */
  private Era era = Era.ZERO;
  /** Whether a change that ends this era is written, in any ballot since the proposer leads. */
  private boolean eraEnds;

  /** Adds a request and returns its number. */
  long add(RoundBasedRegister register) {
    last++;
    ask(register);
    return last;
  }

  /**
   * Only a ballot whose 1c is stored by a write quorum can confirm that no other proposer decides
   * values.
   */
  private void ask(RoundBasedRegister register) {
    if (stored && !eraEnds && lastConfirmed < last) {
      register.confirm(last);
    }
  }

  /** The 1c of the current ballot has been sent in that era. */
  void phase1cSent(Era in) {
    stored = false;
    eraEnds &= in.equals(era);
    era = in;
  }

  /** The change is written in the current ballot, whose era the log can end. */
  void written(Reconfigure change) {
    eraEnds |= change.hasEffectAfter(era);
  }

  /** A write quorum has stored that 1c. */
  void stored(RoundBasedRegister register) {
    stored = true;
    ask(register);
  }

  /** A read begins, which confirms all requests made so far. */
  void reading() {
    lastBeforeRead = last;
    stored = false;
  }

  /**
   * That read has succeeded. Returns the number of the last request that it confirms.
   *
   * @param readsCount whether a read quorum can confirm a ballot in the eras that were read
   */
  long read(boolean readsCount) {
    return readsCount ? lastBeforeRead : 0;
  }

  /** Returns whether a request up to this number was waiting for its confirmation. */
  boolean confirmed(long upTo) {
    boolean waited = lastConfirmed < upTo;
    lastConfirmed = Math.max(lastConfirmed, upTo);
    return waited;
  }

  /** The proposer has stopped, so no request waits any more. */
  void clear() {
    lastConfirmed = last;
    eraEnds = false;
    stored = false;
  }
}
