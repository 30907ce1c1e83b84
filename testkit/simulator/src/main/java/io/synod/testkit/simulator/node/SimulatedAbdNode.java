package io.synod.testkit.simulator.node;

import io.synod.abd.AbdReplica;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.AlteredParts;
import io.synod.testkit.simulator.NodeInputs;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.Variant;

/** A node with atomic registers and without a log. */
@SuppressWarnings("deprecation") // AbdReplica is deprecated only for users
final class SimulatedAbdNode implements NodeProcess {
  private final AbdReplica registers;
  private final KnownConfigurations eras;

  private SimulatedAbdNode(AlteredParts parts) {
    this.registers = new AbdReplica(CompletedEffects.in(parts.context()),
        parts.variant().quorums(parts.context().initialConfiguration()));
    this.eras = KnownConfigurations.initial(parts.context().initialConfiguration());
  }

  /** Creates nodes with the quorums and settings of that variant, with some parts changed. */
  static Factory factory(Variant variant, Alteration alteration) {
    return new Factory() {
      @Override
      public boolean stable() {
        return true;
      }

      @Override
      public NodeProcess create(NodeInputs world) {
        AlteredParts parts = AlteredParts.of(variant, world, alteration);
        return parts.finished(new SimulatedAbdNode(parts));
      }
    };
  }

  @Override
  public void recover(DurableRecord record) {
    registers.recover(record);
  }

  @Override
  public void start(boolean freshStore) {
    registers.start();
  }

  @Override
  public void onMessage(NodeId from, Message message) {
    registers.onMessage(from, message);
  }

  @Override
  public void endOfTurn() {
    registers.endOfTurn();
  }

  @Override
  public AbdReplica registers() {
    return registers;
  }

  @Override
  public ReplicatedStateMachine machine() {
    throw new UnsupportedOperationException("it replicates no machine");
  }

  @Override
  public KnownConfigurations eras() {
    return eras;
  }

  @Override
  public InstanceId applied() {
    return InstanceId.NONE;
  }

  @Override
  public ClusterId cluster() {
    return registers.cluster();
  }
}
