package io.synod.testkit.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("simulation")
class TraceTest {
  /** So many seeds have all kinds of events; usually a few are enough. */
  private static final int SEEDS = 60;

  @TempDir static Path directory;
  private static List<TraceEvent> told;
  private static SimulationReport traced;

  private static Simulation simulation() {
    return Simulation.of(new Variants().multiPaxos()).seed(11).nodes(3).seconds(4)
        .faults(EnumSet.allOf(FaultKind.class));
  }

  private static SimulationReport write(String name, Consumer<TraceEvent> also) throws IOException {
    try (TraceWriter writer = new TraceWriter(directory.resolve(name))) {
      return simulation().trace(writer.andThen(also)).run();
    }
  }

  @BeforeAll
  static void traceARun() throws IOException {
    told = new ArrayList<>();
    traced = write("run", told::add);
  }

  @AfterAll
  static void freeTheEvents() {
    told.clear();
  }

  @Test
  void theSameSeedGivesTheSameBytes() throws IOException {
    write("again", event -> {});

    assertThat(Files.mismatch(directory.resolve("again"), directory.resolve("run"))).isEqualTo(-1);
  }

  @Test
  void tracingDoesNotChangeTheRun() {
    assertThat(traced.traceHash()).isEqualTo(simulation().run().traceHash());
  }

  @Test
  void writtenDataIsReadBack() throws IOException {
    assertThat(TraceReader.read(directory.resolve("run"))).isEqualTo(told);
  }

  @Test
  void eachArrivalHasItsSending() {
    List<TraceEvent.Sent> sent = all(told, TraceEvent.Sent.class);
    List<TraceEvent.Received> received = all(told, TraceEvent.Received.class);
    assertThat(received).hasSizeGreaterThan(1000).allSatisfy(arrival -> {
      TraceEvent.Sent sending = sent.get((int) arrival.id() - 1);
      assertThat(sending.at()).isLessThan(arrival.at());
      assertThat(sending.content()).isEqualTo(arrival.content());
      assertThat(sending.peer()).isEqualTo(arrival.node());
      assertThat(sending.node()).isEqualTo(arrival.peer());
    });
  }

  @Test
  void theTraceContainsAllKindsOfEvents() throws IOException {
    Set<Class<?>> known = leaves(TraceEvent.class).collect(Collectors.toSet());
    known.remove(TraceEvent.Violated.class);
    Set<Class<?>> seen = new HashSet<>();
    // Only atomic registers have copies.
    Simulation.of(new Variants().abd()).seconds(1).trace(event -> seen.add(event.getClass())).run();
    for (long seed = 1; seed <= SEEDS && seen.size() < known.size(); seed++) {
      simulation().seed(seed).trace(event -> seen.add(event.getClass())).run();
    }
    assertThat(seen).containsExactlyInAnyOrderElementsOf(known);
  }

  private static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(TraceTest::leaves) : Stream.of(type);
  }

  @Test
  void refusesOtherFiles() throws IOException {
    String run = "{\"kind\":\"run\",\"at\":0,\"format\":3,\"variant\":\"fall\",\"seed\":1,"
        + "\"nodes\":[\"n1\"]}\n";
    refused("", "is empty");
    refused("{\"kind\":\"heal\",\"at\":0,\"all\":true}\n", "line 1", "the run is the first line");
    refused(run + "nonsense\n", "line 2", "is not an event of a trace");
    refused(run + "{\"kind\":\"odd\",\"at\":0}\n", "line 2");
    refused(run + "{\"kind\":\"crash\",\"at\":0,\"node\":\"n7\",\"startCount\":1}\n", "node n7");
    refused(run + "{\"kind\":\"fault\",\"at\":5,\"name\":\"crash.1\"}\n"
        + "{\"kind\":\"fault\",\"at\":4,\"name\":\"crash.2\"}\n",
        "line 3", "before that of the previous line");
    refused(run + "{\"kind\":\"received\",\"at\":0,\"node\":\"n1\",\"peer\":\"n1\",\"id\":1,"
        + "\"content\":{\"type\":\"Alive\",\"text\":\"\"}}\n", "never sent");
  }

  private void refused(String content, String... words) throws IOException {
    Path file = Files.writeString(directory.resolve("bad"), content);
    assertThatThrownBy(() -> TraceReader.read(file)).isInstanceOf(IOException.class)
        .hasMessageContainingAll(words);
  }

  private static <T> List<T> all(List<TraceEvent> events, Class<T> type) {
    return events.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
