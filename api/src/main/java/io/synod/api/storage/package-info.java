/**
 * Storage of a node: a journal of records, a store of snapshots, and the records themselves.
 *
 * <p>May use {@code model}, and what records carry from {@code abd} and {@code effect}. Never a
 * layer.
 */
@Internal(except = {
    ContentHash.class, DurableRecord.class, ForwardingJournal.class, ForwardingSnapshotStore.class,
    ForwardingStorage.class, Journal.class, SnapshotContent.class, SnapshotInfo.class,
    SnapshotStore.class, Storage.class, StorageException.class, StoreIdentity.class
})
package io.synod.api.storage;

import io.synod.api.Internal;
