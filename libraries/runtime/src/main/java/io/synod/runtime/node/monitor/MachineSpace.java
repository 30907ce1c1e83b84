package io.synod.runtime.node.monitor;

import io.synod.api.model.NodeId;
import io.synod.api.storage.Storage;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.wiring.NodeLog;
import io.synod.security.SafeLog;
import io.synod.serving.space.Capacity;
import io.synod.serving.space.DiskSpace;
import io.synod.serving.space.QueueSpace;
import java.nio.file.Path;

/** The free space of this machine. */
public final class MachineSpace {
  private static final SafeLog LOG = SafeLog.of(MachineSpace.class);

  /** Leaves memory for snapshots and for commands that are on their way. */
  private static final double HEAP_PART = 0.9;

  private MachineSpace() {}

  /** One for all nodes of a host, because it may request a collection. */
  public static HeapWatch heapWatch() {
    return HeapShare.isOwn() ? new HeapWatch(HEAP_PART) : HeapWatch.shared(HEAP_PART);
  }

  /** For the store in this directory. Storage that does not survive the process is never full. */
  public static DiskSpace disk(NodeId self, Storage storage, Path directory, boolean stateOnDisk) {
    if (!storage.durable()) {
      return DiskSpace.unlimited(self);
    }
    long total = directory.toFile().getTotalSpace();
    if (total == 0) {
      LOG.warn("[{}] the free space of {} cannot be read: the node will not reject writes before"
          + " the disk is full. Watch the free space yourself", self, directory);
      return DiskSpace.unlimited(self);
    }
    return new DiskSpace(self, new DiskSpace.Size(total, storage.growth(), stateOnDisk),
        () -> directory.toFile().getUsableSpace(), System::nanoTime, new NodeLog(LOG, self));
  }

  public static Capacity capacity(NodeId self, DiskSpace disk, HeapWatch heap, QueueSpace queues) {
    return new Capacity(self, disk, heap::isFull, queues, System::nanoTime);
  }
}
