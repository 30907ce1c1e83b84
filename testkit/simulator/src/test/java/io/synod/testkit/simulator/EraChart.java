package io.synod.testkit.simulator;

import io.synod.testkit.diagram.SequenceChart;
import io.synod.testkit.diagram.SequenceChart.Colour;
import io.synod.testkit.trace.TraceEvent;
import java.util.List;

/** Explains the trace of a run in which the leader n3 replaces n2 by n4. */
final class EraChart {

  private final SequenceChart chart = new SequenceChart("A change of era: n4 replaces n2",
      List.of("n2 (leaves)", "n1", "n3 (leader)", "n4 (joins)"));
  /** The 2a with the Reconfigure. */
  private final TraceEvent.Sent change;

  private EraChart(TraceEvent.Sent change) {
    this.change = change;
  }

  static SequenceChart of(List<TraceEvent> events) {
    EraChart era = new EraChart(events.stream().filter(TraceEvent.Sent.class::isInstance)
        .map(TraceEvent.Sent.class::cast).filter(sent -> sent.content().type().equals("Accept")
            && sent.content().text().contains("RECONFIGURE")).findFirst().orElseThrow());
    events.forEach(era::add);
    return era.chart;
  }

  private long instance() {
    return change.content().first();
  }

  private void add(TraceEvent event) {
    if (event instanceof TraceEvent.Sent sent && !sent.node().equals(sent.peer())) {
      message(sent, sent.content());
    } else if (event instanceof TraceEvent.Decided decided && decided.upTo() == instance()
        && decided.node().equals(change.node())) {
      chart.note(decided.node(), "instance " + instance() + " is decided");
    } else if (event instanceof TraceEvent.Active active && active.era() == 1
        && active.node().equals(change.node())) {
      chart.step("A write quorum of the new acceptors has the 1c and the log below it on disk.")
          .note(active.node(), "era 1 is active: " + String.join(", ", active.members()));
    }
  }

  private void message(TraceEvent.Sent sent, TraceEvent.Content content) {
    boolean begun = sent.at() >= change.at();
    String type = content.type();
    if (type.equals("Decisions") && sent.peer().equals("n4") && content.first() <= instance()) {
      chart.step("The new member copies the log. It has no vote yet.")
          .arrow(sent.node(), sent.peer(), "the log up to " + content.last(), Colour.GREY);
    } else if (type.equals("Accept") && content.covers(instance())) {
      chart.step("The old acceptors decide the change like any command, in ballot "
          + content.ballot() + ".");
      inBallot(sent, "2a " + instance() + ": Reconfigure");
    } else if (type.equals("StartBallot") && begun) {
      chart.step("The leader opens ballot " + content.ballot()
          + " with a 1c that names the new acceptors. It needs no phase 1.");
      inBallot(sent, "1c: era " + content.era() + ", from instance " + content.first());
    } else if (type.equals("BallotStarted") && begun) {
      inBallot(sent, "1c stored; log up to " + content.first());
    } else if (type.equals("Accept") && content.covers(instance() + 1)) {
      chart.step("Commands go to the new acceptors only.");
      inBallot(sent, "2a " + content.first() + ": a command");
    } else if (type.equals("Accepted")
        && (content.covers(instance()) || content.covers(instance() + 1))) {
      inBallot(sent, "2b " + content.first());
    }
  }

  private void inBallot(TraceEvent.Sent sent, String text) {
    boolean old = sent.content().ballot().equals(change.content().ballot());
    chart.arrow(sent.node(), sent.peer(), text, old ? Colour.BLUE : Colour.ORANGE);
  }
}
