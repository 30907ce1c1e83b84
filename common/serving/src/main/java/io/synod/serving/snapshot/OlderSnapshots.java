package io.synod.serving.snapshot;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/** Deletes the snapshots that are neither the newest nor being copied. Store's thread only. */
final class OlderSnapshots {
  private final SnapshotStore store;
  private final NavigableSet<InstanceId> existing = new TreeSet<>();
  private NavigableSet<InstanceId> copied = new TreeSet<>();

  OlderSnapshots(SnapshotStore store) throws StorageException {
    this.store = store;
    store.newest().map(SnapshotInfo::last).ifPresent(existing::add);
  }

  /** Peers are copying these snapshots, and no others. */
  void keep(Set<InstanceId> those) throws StorageException {
    copied = new TreeSet<>(those);
    if (existing.size() > 1) {
      replacedBy(existing.last());
    }
  }

  /** That snapshot is complete, and can be restored. */
  void replacedBy(InstanceId last) throws StorageException {
    existing.add(last);
    InstanceId oldest = copied.isEmpty() || last.before(copied.first()) ? last : copied.first();
    store.deleteOlderThan(oldest);
    existing.headSet(oldest).clear();
    for (InstanceId between : new TreeSet<>(existing.headSet(last))) {
      if (!copied.contains(between) && deleted(between)) {
        existing.remove(between);
      }
    }
  }

  private boolean deleted(InstanceId last) {
    try {
      store.delete(last);
      return true;
    } catch (StorageException e) { // a plugin of an earlier release cannot delete a single one
      return false; // it stays until the older ones are deleted
    }
  }
}
