package io.synod.testkit.simulator.host;

import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.Message;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which processes have the part of the log that passive acceptors have deleted. A quorum of these
 * keeps only a backlog, so the loss of the last such process loses acknowledged writes.
 */
final class LogHolders implements Observer {
  private final Map<NodeId, InstanceId> onDisk = new TreeMap<>();
  private final Map<NodeId, InstanceId> firstVotes = new TreeMap<>();

  @Override
  public void forced(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.DecidedUpTo decided) {
      onDisk.merge(run.node(), decided.upTo(), InstanceId::max);
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      onDisk.merge(run.node(), checkpoint.decided(), InstanceId::max);
    }
  }

  @Override
  public void installed(NodeRun run, InstanceId last) {
    onDisk.merge(run.node(), last, InstanceId::max);
  }

  @Override
  public void passiveSaid(NodeId passive, NodeRun to, Message message) {
    if (message instanceof NodeProgress progress) {
      firstVotes.merge(passive, progress.retained(), InstanceId::max);
    }
  }

  /** Whether the whole log of that era is left without the {@code failed} processes. */
  boolean remainWithout(Configuration era, Set<NodeId> failed) {
    InstanceId needed = era.passive().stream().filter(member -> !era.isAuxiliary(member.id()))
        .map(member -> firstVotes.getOrDefault(member.id(), InstanceId.FIRST))
        .reduce(InstanceId.FIRST, InstanceId::max);
    return era.ids().stream().filter(id -> !failed.contains(id))
        .anyMatch(id -> !onDisk.getOrDefault(id, InstanceId.NONE).next().before(needed));
  }
}
