package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.PluginMessages;
import io.synod.api.effect.PluginRecords;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.world.EventSimulator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The own messages and records of plugins in whole clusters. */
@Tag("simulation")
class PluginServicesTest {
  private static final Variants VARIANTS = new Variants();

  /** The highest count of each node that a peer has received. */
  private final Map<NodeId, Long> heard = new TreeMap<>();
  /** What each node has found in its records at its starts. */
  private final Map<NodeId, List<Long>> found = new TreeMap<>();
  private boolean installed = true;
  private int replayed;

  /** Counts durably, and tells each count to the others when it is on disk. */
  private final class Counter {
    private final NodeContext context;
    private final PluginMessages messages;
    private final PluginRecords records;

    Counter(NodeContext context) {
      this.context = context;
      this.records = context.records("counter");
      this.messages = context.messages("counter",
          (from, bytes) -> heard.merge(from, ByteBuffer.wrap(bytes).getLong(), Math::max));
      context.timers().after(0, this::begin);
    }

    private void begin() {
      found.computeIfAbsent(context.self(), id -> new ArrayList<>()).add(count());
      assertThat(count()).isGreaterThanOrEqualTo(heard.getOrDefault(context.self(), 0L));
      step();
    }

    private long count() {
      return records.get("count").map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
    }

    private void step() {
      byte[] next = ByteBuffer.allocate(200).putLong(count() + 1).array();
      records.put("count", next);
      for (NodeId id : context.initialConfiguration().learners()) {
        messages.sendAfterSync(id, next);
      }
      context.timers().after(20 * EventSimulator.MILLI, this::step);
    }
  }

  private Simulation counting(String variant) {
    return Simulation.of(
            VARIANTS.named(variant).with(ReplicationSettings.SNAPSHOT_EVERY_BYTES, 4096L))
        .nodes(3).sabotage(parts -> parts.acceptor((context, acceptor) -> {
          if (installed) {
            new Counter(context);
          }
          return acceptor;
        }));
  }

  private void run(Simulation simulation, Consumer<Story> plot) {
    Story story = new Story(plot);
    SimulationReport report = simulation.candidates(3).faults(EnumSet.noneOf(FaultKind.class))
        .script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  @Test
  void aRecordThatAMessageHasPromisedSurvivesCrashes() {
    for (int seed = 1; seed <= 4; seed++) {
      heard.clear();
      SimulationReport report = counting("multi-paxos").seed(seed).seconds(3).load(1, 50)
          .faults(EnumSet.of(FaultKind.CRASH, FaultKind.CRASH_AT_EFFECT)).run();
      assertThat(report.firstViolation()).as(report.toString()).isEmpty();
      assertThat(heard).hasSize(3);
    }
    assertThat(found.values().stream().flatMap(List::stream)).anyMatch(count -> count > 0);
  }

  /** In cheap-paxos n3 is an auxiliary. */
  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "cheap-paxos"})
  void recordsDoNotLetTheJournalOfAnIdleNodeGrow(String variant) {
    Observer replays = new Observer() {
      @Override
      public void recovered(NodeRun run, DurableRecord record) {
        replayed++;
      }
    };
    run(counting(variant).seconds(5).load(0, 1).observe(replays), story -> {
      story.at(4, story.node(3)::crash);
      story.at(4.1, story.node(3)::start);
    });
    assertThat(found.get(NodeId.of("n3")).get(1)).isGreaterThan(150);
    assertThat(replayed).isBetween(1, 60);
  }

  @Test
  void aNodeWithoutThePluginKeepsItsRecordsAcrossSnapshots() {
    long[] before = new long[1];
    run(counting("multi-paxos").seconds(5).load(3, 5), story -> {
      story.at(1, () -> {
        story.node(3).crash();
        before[0] = heard.get(NodeId.of("n3"));
        installed = false;
      });
      story.at(1.1, story.node(3)::start);
      story.at(4, () -> {
        story.node(3).crash();
        installed = true;
      });
      story.at(4.1, story.node(3)::start);
    });
    assertThat(before[0]).isPositive();
    assertThat(found.get(NodeId.of("n3"))).hasSize(2).last().matches(count -> count >= before[0]);
  }
}
