package io.synod.testkit.trace;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps the last events of a trace and selects those that belong to a violation: events of the
 * instances, ballots and commands that its two facts name, and events of whole nodes and links.
 */
public final class History implements Consumer<TraceEvent> {
  private static final int KEPT = 200_000;
  /** One turn can have hundreds, which would push out their cause. */
  private static final int VIOLATIONS = 3;

  private final int limit;
  private final Deque<TraceEvent> events = new ArrayDeque<>();
  private int violations;

  /** Returns at most {@code limit} lines, the last ones. */
  public History(int limit) {
    this.limit = limit;
  }

  /** Ignores events after the violation, which belong to the rest of the same turn. */
  @Override
  public void accept(TraceEvent event) {
    violations += event instanceof TraceEvent.Violated ? 1 : 0;
    if (violations > (event instanceof TraceEvent.Violated ? VIOLATIONS : 0)) {
      return;
    }
    if (events.size() == KEPT) {
      events.poll();
    }
    events.add(event);
  }

  /** The events that matter, one per line; without a violation, those of all instances. */
  public List<String> lines() {
    Subject subject = events.stream()
        .filter(TraceEvent.Violated.class::isInstance)
        .map(TraceEvent.Violated.class::cast)
        .findFirst().map(Subject::of).orElse(Subject.of(""));
    // What a node reads back was shown when it was written, and would push out the crash.
    List<TraceEvent> matter = events.stream().filter(subject::concerns)
        .filter(event -> !(event instanceof TraceEvent.Recovered)).toList();
    int skipped = Math.max(0, matter.size() - limit);
    List<String> lines = new ArrayList<>();
    if (skipped > 0) {
      lines.add("(" + skipped + " earlier events left out)");
    }
    matter.subList(skipped, matter.size()).forEach(event -> lines.add(TraceLine.of(event)));
    return lines;
  }
}
