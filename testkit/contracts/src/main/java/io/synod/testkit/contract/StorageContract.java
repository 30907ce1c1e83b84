package io.synod.testkit.contract;

/**
 * The tests of a storage.
 *
 * @deprecated Use {@link io.synod.testkit.contracts.StorageContract}.
 */
@Deprecated
public abstract class StorageContract extends io.synod.testkit.contracts.StorageContract {
  @Override
  protected boolean guardsItsFiles() {
    return false;
  }
}
