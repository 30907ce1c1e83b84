package io.synod.testkit.simulator.fault;

import io.synod.testkit.oracle.ballot.OldCopyRejected;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.node.SimulatedNode;

/** The store of a node. The oracle for old copies is told when it is replaced. */
public record NodeStore(SimulatedNode node, OldCopyRejected copies) implements Store {
  @Override
  public SimulatedDisk disk() {
    return node.disk();
  }

  @Override
  public boolean flipBit() {
    return disk().flipBit();
  }

  @Override
  public boolean loseSector() {
    return disk().loseSector();
  }

  @Override
  public void wipe() {
    disk().wipe();
    copies.emptied(node.id());
  }

  @Override
  public OldCopy copy() {
    SimulatedDisk.Copy copy = disk().copy();
    return new OldCopy(() -> copy.incarnation().equals(disk().incarnation()), () -> {
      disk().restore(copy);
      copies.putBack(node.id());
    });
  }
}
