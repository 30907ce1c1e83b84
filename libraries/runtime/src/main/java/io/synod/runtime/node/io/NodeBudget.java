package io.synod.runtime.node.io;

import io.synod.api.model.NodeId;
import io.synod.api.storage.Storage;
import io.synod.runtime.node.monitor.HeapWatch;
import io.synod.runtime.node.monitor.LogMemory;
import io.synod.runtime.node.monitor.MachineSpace;
import io.synod.runtime.node.snapshot.ArchiveBudget;
import io.synod.runtime.node.snapshot.ReclaimThreads;
import io.synod.serving.space.DiskSpace;
import io.synod.serving.space.LogSpace;
import io.synod.serving.space.QueueSpace;
import java.nio.file.Path;

/** The heap and the disk that one node may use: all of a process, or its part of a host. */
public record NodeBudget(LogSpace log, QueueSpace requests, ArchiveBudget logFiles,
    ReclaimThreads reclaimThreads, Disks disks) {
  /** As {@link MachineSpace#disk}. */
  public interface Disks {
    DiskSpace of(NodeId self, Storage storage, Path directory, boolean stateOnDisk);
  }

  static NodeBudget alone() {
    return new NodeBudget(new LogMemory(HeapWatch.oldPools())::bytes, new SingleQueue(),
        new ArchiveBudget(Long.MAX_VALUE), new ReclaimThreads(), MachineSpace::disk);
  }
}
