package io.synod.testkit.diagram;

import io.synod.testkit.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Keeps the events of a range, and the state of the cluster at its beginning. */
final class RangeRecorder implements Consumer<TraceEvent> {
  /** Heartbeats do not count as messages, and a faulty run may have millions of them. */
  static final int MAX_EVENTS = 200_000;

  private final DiagramRange range;
  private final Predicate<TraceEvent> counts;
  private final ClusterState before = new ClusterState();
  private final Deque<TraceEvent> events = new ArrayDeque<>();
  private TraceEvent.Run run;
  private int messages;
  private boolean full;

  /** Only events for which {@code counts} is true count as messages of the protocol. */
  RangeRecorder(DiagramRange range, Predicate<TraceEvent> counts) {
    this.range = range;
    this.counts = counts;
  }

  @Override
  public void accept(TraceEvent event) {
    if (event instanceof TraceEvent.Run begins) {
      run = begins;
    } else if (event.at() < range.from()) {
      before.add(event);
    } else if (event.at() <= range.to() && !full && !isOver()) {
      events.add(event);
      messages += counts.test(event) ? 1 : 0;
      full = !range.last() && (messages >= range.messages() || events.size() >= MAX_EVENTS);
      dropFirst();
    }
  }

  /** Events after the violation belong to the rest of the same turn. */
  private boolean isOver() {
    return events.peekLast() instanceof TraceEvent.Violated;
  }

  private void dropFirst() {
    while (messages > range.messages() || events.size() > MAX_EVENTS) {
      TraceEvent first = events.remove();
      before.add(first);
      messages -= counts.test(first) ? 1 : 0;
    }
  }

  TraceEvent.Run run() {
    return run;
  }

  ClusterState before() {
    return before;
  }

  Deque<TraceEvent> events() {
    return events;
  }
}
