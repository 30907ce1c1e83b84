package io.synod.testkit.contract;

/**
 * The tests of a journal.
 *
 * @deprecated Use {@link io.synod.testkit.contracts.JournalContract}.
 */
@Deprecated
public abstract class JournalContract extends io.synod.testkit.contracts.JournalContract {
  @Override
  protected boolean guardsItsFiles() {
    return false;
  }
}
