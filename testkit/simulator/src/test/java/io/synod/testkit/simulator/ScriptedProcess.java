package io.synod.testkit.simulator;

import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.Message;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.storage.DurableRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Persists and sends on request and restores its snapshot at a start; decides nothing. */
public final class ScriptedProcess implements NodeProcess {
  public final NodeInputs world;
  public final List<Long> recovered = new ArrayList<>();
  private final Optional<NodeId> leader;

  ScriptedProcess(NodeInputs world, Optional<NodeId> leader) {
    this.world = world;
    this.leader = leader;
  }

  /** Processes that all trust that node; each one made is added to {@code made}. */
  public static NodeProcess.Factory factory(List<ScriptedProcess> made, Optional<NodeId> leader) {
    return new NodeProcess.Factory() {
      @Override
      public boolean stable() {
        return true;
      }

      @Override
      public NodeProcess create(NodeInputs world) {
        ScriptedProcess process = new ScriptedProcess(world, leader);
        made.add(process);
        return process;
      }
    };
  }

  /** Persists so many records and sends a message that waits for none of them. */
  public void persist(int records) {
    for (int i = 0; i < records; i++) {
      world.context().effects().persist(new DurableRecord.EpochStarted(recovered.size() + i + 1));
    }
    world.context().effects().sendNow(
        NodeId.of("n2"), new NodeProgress(
            InstanceId.of(records), InstanceId.FIRST, world.run().incarnation(), Era.ZERO));
  }

  @Override
  public Optional<String> problem() {
    return Optional.of("it never decides");
  }

  @Override
  public KnownConfigurations eras() {
    return KnownConfigurations.initial(world.context().initialConfiguration());
  }

  @Override
  public void recover(DurableRecord record) {
    recovered.add(((DurableRecord.EpochStarted) record).epoch());
  }

  @Override
  public void start(boolean freshStore) {
    if (world.snapshots().newest().isPresent()) {
      world.snapshots().restoreLatest(content -> content.readAllBytes());
    }
  }

  @Override
  public void onMessage(NodeId from, Message message) {}

  @Override
  public void endOfTurn() {}

  @Override
  public ReplicatedStateMachine machine() {
    return new SilentMachine();
  }

  @Override
  public InstanceId applied() {
    return InstanceId.NONE;
  }

  @Override
  public Optional<NodeId> leader() {
    return leader;
  }
}
