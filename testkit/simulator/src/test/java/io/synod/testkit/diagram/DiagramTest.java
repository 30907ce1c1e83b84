package io.synod.testkit.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.Message;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variants;
import io.synod.testkit.trace.TraceEvent;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;

@Tag("slow")
class DiagramTest {
  private static final List<TraceEvent> TRACE = new ArrayList<>();
  private static final long MILLI = 1_000_000;

  @BeforeAll
  static void run() {
    Simulation.of(new Variants().multiPaxos()).seed(4).nodes(3).seconds(0.1).load(1, 20)
        .faults(EnumSet.noneOf(FaultKind.class)).trace(TRACE::add).run();
  }

  @Test
  void aPictureIsOneXmlDocumentWithTheMessagesOfItsRange() throws Exception {
    String svg = Diagram.of(TRACE, DiagramRange.between(25 * MILLI, 60 * MILLI)).svg();
    DocumentBuilderFactory.newInstance().newDocumentBuilder()
        .parse(new InputSource(new StringReader(svg)));
    assertThat(svg).contains(">2a 1<", ">2b 1<", "★ 1", "✓ 1", "ballot (1,n1,0)");
  }

  @Test
  void aPageLoadsNoOtherResources() throws IOException {
    assertThat(Diagram.of(TRACE, DiagramRange.between(0, 60 * MILLI)).html())
        .doesNotContain("src=", "href=", "@import", "url(", "fetch(");
  }

  @Test
  void theLastMessagesAreKeptWithTheEarlierState() {
    RangeRecorder recorder = new RangeRecorder(
        new DiagramRange(0, Long.MAX_VALUE, 10, true), TraceEvent.Sent.class::isInstance);
    TRACE.forEach(recorder);
    assertThat(recorder.events()).filteredOn(TraceEvent.Sent.class::isInstance).hasSize(10);
    assertThat(recorder.before().events()).hasAtLeastOneElementOfType(TraceEvent.Leads.class)
        .hasAtLeastOneElementOfType(TraceEvent.AcceptorChanged.class);
  }

  @Test
  void aFloodOfHeartbeatsIsNotKeptWhole() {
    RangeRecorder recorder =
        new RangeRecorder(new DiagramRange(0, Long.MAX_VALUE, 10, true), event -> false);
    TraceEvent any = TRACE.get(TRACE.size() - 1);
    Collections.nCopies(RangeRecorder.MAX_EVENTS + 5, any).forEach(recorder);
    assertThat(recorder.events()).hasSize(RangeRecorder.MAX_EVENTS);
  }

  /** Reading the figures fails if a line does not exist. */
  @Test
  void everyDescribedMessageExistsWithItsLinesOfTheFigure() throws IOException {
    MessageTypes types = MessageTypes.read();
    List<String> known =
        messages(Message.class).map(Class::getSimpleName).toList();
    assertThat(known).containsAll(types.all().keySet());
    assertThat(types.figures()).containsKeys(types.all().entrySet().stream()
        .filter(type -> type.getValue().figure() != null).map(Map.Entry::getKey)
        .toArray(String[]::new));
    assertThat(types.figures().values()).allSatisfy(figure -> assertThat(figure.title())
        .matches("(Figure \\d+|The algorithm of \"PCon\").*"));
  }

  /** A class path of compiled classes has no sources. */
  @Test
  void aFigureWithoutSourceIsLeftOut() {
    assertThat(FigureSource.of("FigureWithoutSource", List.of(1))).isEmpty();
  }

  private static Stream<Class<?>> messages(Class<?> type) {
    return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(DiagramTest::messages)
        : Stream.of(type);
  }
}
