package io.synod.testkit.simulator.world;

import io.synod.testkit.oracle.Aspect;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.trace.WorldObserver;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Virtual time and the queue of future events. */
public final class EventSimulator {
  /** Nanoseconds in a millisecond. */
  public static final long MILLI = 1_000_000L;
  /** Nanoseconds in a second. */
  public static final long SECOND = 1_000_000_000L;

  /** More events can only be waiting if messages cause more and more messages without end. */
  private static final int MAX_WAITING = 1 << 19;

  private final long seed;
  private final EventQueue queue = new EventQueue();
  private final TraceHash trace = new TraceHash();
  private final List<Violation> violations = new ArrayList<>();
  private final List<Runnable> onBrokenBound = new ArrayList<>();
  private WorldObserver observer = new WorldObserver() {};
  private Set<Aspect> checked = EnumSet.allOf(Aspect.class);
  private long now;
  private long skipped;
  private long events;
  private boolean clocksBeyondBound;
  private boolean dataLost;

  public EventSimulator(long seed) {
    this.seed = seed;
  }

  /** Replaces the observer of events that no node can see. */
  public void observer(WorldObserver other) {
    observer = other;
  }

  public WorldObserver observer() {
    return observer;
  }

  /** Resets a generator to the start of the stream for another purpose. */
  public void restart(SeededRandom random, String purpose) {
    random.restart(seed, purpose);
  }

  /** The random generator for one purpose. */
  public SeededRandom stream(String purpose) {
    return SeededRandom.stream(seed, purpose);
  }

  /** Virtual nanoseconds since the start of the run. */
  public long now() {
    return now;
  }

  /** As {@link #now}, without the time that was skipped. */
  public long runningNanos() {
    return now - skipped;
  }

  /** The seconds that were simulated, without those that were skipped. */
  public double seconds() {
    return (now - skipped) / 1e9;
  }

  /** Lets this time pass without any event: all that wait are postponed. */
  public void skip(long nanos) {
    if (violations.isEmpty()) {
      queue.postpone(nanos);
      now += nanos;
      skipped += nanos;
    }
  }

  /** Runs {@code event} after a delay. */
  public void after(long delay, Runnable event) {
    queue.add(now + Math.max(0, delay), event);
  }

  /** Adds a fact to the hash of the trace. */
  public void trace(long fact) {
    trace.add(fact);
  }

  public long traceHash() {
    return trace.value();
  }

  public long events() {
    return events;
  }

  /** From now on a clock exceeds the bound that leases rely on. */
  public void clocksBeyondBound() {
    clocksBeyondBound = true;
    onBrokenBound.forEach(Runnable::run);
    onBrokenBound.clear();
  }

  /** Tells the listener when the first clock exceeds the bound; at once if one has. */
  public void whenClocksBreakBound(Runnable listener) {
    if (clocksBeyondBound) {
      listener.run();
    } else {
      onBrokenBound.add(listener);
    }
  }

  /** An undetected old copy has given a wrong answer: replicas may have different logs now. */
  public void loseData() {
    dataLost = true;
  }

  public boolean dataLost() {
    return dataLost;
  }

  /** From now on, violations of other aspects are ignored. */
  public void checkOnly(Set<Aspect> aspects) {
    checked = aspects;
  }

  public boolean checks(Aspect aspect) {
    return checked.contains(aspect);
  }

  /** Reports a violated property. If its aspect is checked, the run ends after this event. */
  public void violated(Violation violation) {
    if (checks(violation.aspect())) {
      violations.add(violation);
      observer.violated(violation);
    }
  }

  public List<Violation> violations() {
    return violations;
  }

  /** Runs all events up to that time, or up to the first violation. */
  public void runUntil(long end) {
    while (violations.isEmpty() && !queue.isEmpty() && queue.nextTime() <= end) {
      step();
    }
    now = violations.isEmpty() ? Math.max(now, end) : now;
  }

  private void step() {
    now = queue.nextTime();
    events++;
    trace.add(now);
    queue.poll().run();
    if (queue.size() > MAX_WAITING && violations.isEmpty()) {
      violated(new Violation(
          "BoundedTraffic", "at most " + MAX_WAITING + " events are ever on their way",
          queue.size() + " are, after " + events, now));
    }
  }
}
