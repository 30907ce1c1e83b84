package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.peers.retransmission.VoteDelivery;
import io.synod.register.readlease.LeaseSettings;
import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The leader fails just after it has applied a command. The 1c of the next one waits for the
 * disks, and the third node, which hears of no decision for a while, asks for the index of a read.
 */
@Tag("simulation")
class ReadAfterFailoverTest {
  private static final long STALL = 600 * EventSimulator.MILLI;

  private final Story story = new Story(plot -> {
    plot.when(1, this::onlyTheLeaderKnows, () -> {
      acknowledged = lastApplied();
      running().filter(SimulatedNode::leading).forEach(SimulatedNode::crash);
      plot.when(plot.now(), () -> running().anyMatch(SimulatedNode::leading), () -> {
        plot.at(plot.now() + 0.3, this::readAtTheFollower);
        plot.at(plot.now() + 0.3, () -> deaf = true);
        running().forEach(node -> node.disk().stall(STALL));
      });
    });
    plot.at(3, () -> deaf = false);
  });
  private boolean deaf;
  private long acknowledged;
  private long read = -1;

  private boolean onlyTheLeaderKnows() {
    return running().allMatch(node -> node.leading() || node.applied() < lastApplied());
  }

  private boolean runs(NodeId id) {
    return running().anyMatch(node -> node.id().equals(id));
  }

  private long lastApplied() {
    return running().mapToLong(SimulatedNode::applied).max().orElseThrow();
  }

  private void readAtTheFollower() {
    running().filter(node -> !node.leading()).forEach(node -> node.event(() ->
        node.machine().read(ReadMode.LINEARIZABLE, InstanceId.NONE, new byte[0],
            outcome -> read = ((ReadOutcome.Answer) outcome).index().number())));
  }

  private Stream<SimulatedNode> running() {
    return Stream.of(1, 2, 3).map(story::node).filter(SimulatedNode::up);
  }

  private NodeParts losingDecisions(NodeParts parts) {
    return parts.process(process -> new ForwardingProcess(process) {
      @Override
      public void onMessage(NodeId from, Message message) {
        boolean teaches =
            message instanceof BroadcastMessage || message instanceof RegisterMessage.Accept;
        if (!(deaf && teaches) && (acknowledged == 0 || runs(from))) {
          inner.onMessage(from, message);
        }
      }
    });
  }

  private SimulationReport run(Alteration alteration, long seed) {
    Variant variant = new Variants().multiPaxos().with(LeaseSettings.DURATION, Duration.ZERO)
        .with(VoteDelivery.LEARN, Settings.DEFAULTS.get(VoteDelivery.LEARN));
    return Simulation.of(variant)
        .nodes(3).candidates(3).seconds(3).faults(Set.of()).load(0, 50)
        .seed(seed).sabotage(parts -> losingDecisions(alteration.apply(parts)))
        .script(story, false).run();
  }

  private static boolean missesTheCommand(Alteration alteration, long seed) {
    ReadAfterFailoverTest scene = new ReadAfterFailoverTest();
    assertThat(scene.run(alteration, seed).violations()).isEmpty();
    assertThat(scene.read).isNotNegative();
    return scene.read < scene.acknowledged;
  }

  /** About every second seed has this order of events. */
  @Test
  void theReadWaitsForTheCommandWhereAnEarlierIndexWouldMissIt() {
    long seed = LongStream.rangeClosed(1, 30)
        .filter(each -> missesTheCommand(Mutants.named("read-before-settled"), each))
        .findFirst().orElseThrow();

    assertThat(missesTheCommand(Alteration.NONE, seed)).isFalse();
  }
}
