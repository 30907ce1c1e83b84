package io.synod.testkit.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.MessageChange;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variants;
import io.synod.testkit.trace.TraceEvent;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A user changes one message, and the nodes continue correctly. */
@Tag("simulation")
class MessageChangesTest {
  private static List<TraceEvent> run(Map<Long, MessageChange> changes) {
    List<TraceEvent> trace = new ArrayList<>();
    SimulationReport report = Simulation.of(new Variants().multiPaxos()).seed(4).nodes(3)
        .seconds(0.5)
        .load(1, 20).faults(EnumSet.noneOf(FaultKind.class)).changeMessages(changes)
        .trace(trace::add).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    return trace;
  }

  private static TraceEvent.Sent proposal(List<TraceEvent> trace) {
    return trace.stream().filter(TraceEvent.Sent.class::isInstance).map(TraceEvent.Sent.class::cast)
        .filter(sent -> sent.content().type().equals("Accept") && !sent.node().equals(sent.peer()))
        .skip(4).findFirst().orElseThrow();
  }

  @ParameterizedTest
  @EnumSource
  void theRunIsTheSameUpToTheChangedMessage(MessageChange change) {
    List<TraceEvent> before = run(Map.of());
    TraceEvent.Sent changed = proposal(before);
    List<TraceEvent> after = run(Map.of(changed.id(), change));
    int index = before.indexOf(changed) + 1;
    assertThat(after.subList(0, index)).isEqualTo(before.subList(0, index));
    assertThat(after).isNotEqualTo(before);
  }

  @Test
  void theChangeHappensToThatMessage() {
    TraceEvent.Sent changed = proposal(run(Map.of()));
    assertThat(run(Map.of(changed.id(), MessageChange.LOSE)))
        .filteredOn(TraceEvent.Lost.class::isInstance)
        .extracting(event -> ((TraceEvent.Lost) event).id()).containsExactly(changed.id());
    assertThat(run(Map.of(changed.id(), MessageChange.CRASH)))
        .filteredOn(TraceEvent.Stopped.class::isInstance)
        .extracting(event -> ((TraceEvent.Stopped) event).node()).containsExactly(changed.peer());
    assertThat(run(Map.of(changed.id(), MessageChange.REPEAT)))
        .filteredOn(event -> event instanceof TraceEvent.Received received
            && received.id() == changed.id()).hasSize(2);
  }
}
