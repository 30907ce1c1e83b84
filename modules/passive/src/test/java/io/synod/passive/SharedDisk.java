package io.synod.passive;

import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.ProcessBlock;
import io.synod.api.storage.DurableRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A disk in memory, with an area for each process. */
final class SharedDisk {
  private final Map<NodeId, List<DurableRecord>> areas = new TreeMap<>();
  private int writes;

  void write(NodeId process, BlockUpdate update) {
    if (!update.records().isEmpty()) {
      writes++;
      areas.computeIfAbsent(process, id -> new ArrayList<>()).addAll(update.records());
    }
  }

  MergedBlocks read(NodeId process, BlockUpdate update) {
    List<ProcessBlock> others = new ArrayList<>();
    areas.forEach((owner, records) -> {
      if (!owner.equals(process)) {
        ProcessBlock block = new ProcessBlock();
        records.forEach(block::apply);
        others.add(block);
      }
    });
    return ProcessBlock.view(others, update.votesFrom());
  }

  List<DurableRecord> own(NodeId process) {
    return List.copyOf(areas.getOrDefault(process, List.of()));
  }

  int writes() {
    return writes;
  }
}
