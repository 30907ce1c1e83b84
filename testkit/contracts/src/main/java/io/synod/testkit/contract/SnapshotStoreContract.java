package io.synod.testkit.contract;

/**
 * The tests of a store of snapshots.
 *
 * @deprecated Use {@link io.synod.testkit.contracts.SnapshotStoreContract}.
 */
@Deprecated
public abstract class SnapshotStoreContract
    extends io.synod.testkit.contracts.SnapshotStoreContract {
  @Override
  protected boolean deletesSnapshots() {
    return false;
  }

  @Override
  protected boolean guardsItsFiles() {
    return false;
  }
}
