package io.synod.testkit.simulator.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.Message;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.codec.KryoCodec;
import io.synod.node.DurabilityRule;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.world.CrashSignal;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests planned crashes; the tests of {@link DurabilityRule} check the order of effects. */
class SimulatedEffectsTest {
  private static final NodeId SELF = NodeId.of("n1");
  private static final NodeId PEER = NodeId.of("n2");

  private final EventSimulator simulator = new EventSimulator(1);
  private final List<Message> left = new ArrayList<>();
  private SimulatedDisk disk;
  private SimulatedEffects effects;

  private static NodeProgress message(long number) {
    return new NodeProgress(
        InstanceId.of(number), InstanceId.FIRST, new Incarnation(1), Era.ZERO);
  }

  private void open() {
    left.clear();
    disk = new SimulatedDisk(simulator, "n1", true, new DiskFaults());
    effects = new SimulatedEffects(
        new NodeRun(SELF, new Incarnation(1), 1, true), disk, new KryoCodec(), new Observer() { },
        new SimulatedEffects.Outlet() {
          @Override
          public void leave(NodeId to, Message message) {
            left.add(message);
          }

          @Override
          public void durable(long position) {
            effects.onDisk(position);
          }

          @Override
          public void failed() {
            throw new AssertionError("no failure was asked for");
          }
        });
  }

  private void turn() throws StorageException {
    effects.persist(new DurableRecord.EpochStarted(1));
    effects.sendNow(PEER, message(1));
    effects.sendAfterSync(PEER, message(2));
    effects.endTurn(new MessageHandler() {
      @Override
      public void onMessage(NodeId from, Message message) {}

      @Override
      public void endOfTurn() {}
    });
    simulator.runUntil(simulator.now() + EventSimulator.SECOND);
  }

  @Test
  void aMessageIsSentWhenItsRecordIsForced() throws StorageException {
    open();
    turn();
    assertThat(disk.durable()).isEqualTo(1);
    assertThat(left).containsExactly(message(1), message(2));
  }

  @Test
  void aPlannedCrashHappensAtEveryEffect() {
    List<Integer> records = new ArrayList<>();
    List<Integer> sent = new ArrayList<>();
    for (int effect = 0; effect < 5; effect++) {
      open();
      effects.crashAfter(effect);
      assertThatThrownBy(this::turn).isInstanceOf(CrashSignal.class);
      records.add((int) disk.appended());
      sent.add(left.size());
    }
    assertThat(records).containsExactly(0, 0, 1, 1, 1);
    assertThat(sent).containsExactly(0, 0, 0, 1, 1);
  }
}
