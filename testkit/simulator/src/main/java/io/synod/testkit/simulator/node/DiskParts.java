package io.synod.testkit.simulator.node;

import io.synod.api.replication.DiskStateMachine;
import io.synod.files.Disk;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.NodeParts;
import java.util.function.UnaryOperator;

/** Nodes keep their state on disk. A mutant changes their file system or their state machine. */
public record DiskParts(
    UnaryOperator<Disk> volume, UnaryOperator<DiskStateMachine> machine, Alteration rest)
    implements Alteration {
  /** Nothing is changed. */
  public static final DiskParts SOUND =
      new DiskParts(UnaryOperator.identity(), UnaryOperator.identity(), Alteration.NONE);

  @Override
  public NodeParts apply(NodeParts parts) {
    return rest.apply(parts);
  }
}
