package io.synod.replication;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.Snapshots;
import io.synod.api.format.Feature;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.replication.apply.Applier;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.apply.MachineSnapshots;
import io.synod.replication.apply.StateSnapshots;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogDigests;
import io.synod.replication.machine.MachineCalls;
import io.synod.replication.machine.MachineRunner;
import io.synod.replication.machine.Throttle;
import io.synod.replication.session.Admission;
import io.synod.replication.session.Intake;
import io.synod.replication.session.SessionTable;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import java.util.List;

/** Parts of a replica whose state machine needs no time. */
public final class Machines {
  private Machines() {}

  public static MachineCalls calls(NodeContext context) {
    return new MachineCalls(context, MachineRunner.AT_ONCE);
  }

  public static MachineSide side(
      NodeContext context, StateMachine machine, Applier.Callers callers) {
    return new MachineSide(context.settings(), calls(context), machine, new SessionTable(), callers,
        new MachineSide.Outside(() -> false, () -> Long.MAX_VALUE));
  }

  /** Without callers. */
  public static MachineSide side(NodeContext context, StateMachine machine) {
    return side(context, machine, new Applier.Callers() {
      @Override
      public void opened(long nonce, long session) {}

      @Override
      public void answered(long session, long sequence, List<Outcome> outcomes) {}

      @Override
      public void expired(long session) {}
    });
  }

  /** Admits each command as it is. */
  public static Intake intake(
      NodeContext context, TotalOrderBroadcast broadcast, LayerHarness harness) {
    MachineCalls calls = calls(context);
    return new Intake(new Admission(calls, command -> command),
        new Throttle(context, calls, () -> 1, () -> 0),
        new LeaderForwarder(context, broadcast),
        () -> Feature.HIGHEST_LEVEL, Intake.runsOf(broadcast, context.settings()),
        harness::retransmission);
  }

  public static byte[] snapshot(Replica replica, KnownConfigurations eras, LogDigests digests) {
    return FakeSnapshots.bytesOf(
        new StateSnapshots(replica.machine().applier()).take(eras, digests));
  }

  /** Lets the replica restore that snapshot, and returns its digests. */
  public static LogDigests restore(
      NodeContext context, Replica replica, byte[] snapshot, InstanceId last) {
    FakeSnapshots store = new FakeSnapshots();
    store.write(last, out -> out.write(snapshot), Snapshots.Writing.NOBODY);
    store.written();
    LogDigests digests = new LogDigests();
    new MachineSnapshots(context, replica.machine(), store)
        .restoreReceived(last, start -> digests.replaceBy(start.orElseThrow().digests()));
    replica.restored();
    return digests;
  }
}
