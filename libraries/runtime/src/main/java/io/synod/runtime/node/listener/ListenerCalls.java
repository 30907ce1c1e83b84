package io.synod.runtime.node.listener;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeListener;
import io.synod.callbacks.CallbackExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tells one listener how the state of the node differs from what it was told last. While a call
 * runs, newer states replace each other.
 */
final class ListenerCalls {
  /**
   * What listeners hear about.
   *
   * @param led the fencing token, while the node leads
   */
  record State(Optional<Long> led, Optional<NodeId> leader, Era era, Configuration configuration,
      boolean caughtUp) {
    State withoutLead() {
      return new State(Optional.empty(), leader, era, configuration, caughtUp);
    }

    State stopped() {
      return new State(Optional.empty(), Optional.empty(), era, configuration, caughtUp);
    }
  }

  /** A state, and how often the listener had been removed before it. */
  private record Offer(State state, int removals) {}

  private final CallbackExecutor callbacks;
  private final NodeListener listener;
  private final Runnable warned;
  private volatile Optional<String> warning = Optional.empty();
  /** The number of states since the last call began; 0 if no call is running or planned. */
  private final AtomicInteger changes = new AtomicInteger();
  private volatile Offer newest;
  /** Only the current call uses it. */
  private Offer reported;
  /** Loop thread only. */
  private int removals;

  /** {@code warned} runs on any thread, when the listener has set or ended its warning. */
  ListenerCalls(CallbackExecutor callbacks, NodeListener listener, Runnable warned) {
    this.warned = warned;
    this.callbacks = callbacks;
    this.listener = listener;
  }

  boolean isFor(NodeListener other) {
    return listener == other;
  }

  Optional<String> warning() {
    return warning;
  }

  private void warn(Optional<String> text) {
    if (!text.equals(warning)) {
      warning = text;
      warned.run();
    }
  }

  /** Called on the loop. */
  void offer(State state) {
    newest = new Offer(state, removals);
    if (changes.getAndIncrement() == 0) {
      callbacks.run(this::call);
    }
  }

  /**
   * The listener is removed. It would never hear of the end of the leadership, so that ends for it
   * now. A later {@link #offer} begins anew. Called on the loop.
   */
  void remove() {
    offer(newest.state.withoutLead());
    removals++;
  }

  /** Whether the listener would notice the end of a leadership. */
  boolean followsLeadership() {
    return overrides("leadershipLost") || overrides("leaderChanged", Optional.class);
  }

  private boolean overrides(String method, Class<?>... parameters) {
    try {
      return listener.getClass().getMethod(method, parameters).getDeclaringClass()
          != NodeListener.class;
    } catch (NoSuchMethodException | LinkageError e) { // the class is closed to reflection
      return true;
    }
  }

  /** Whether no call is running or planned. */
  boolean isIdle() {
    return changes.get() == 0;
  }

  private void call() {
    int seen = changes.get();
    Offer before = reported;
    reported = newest;
    try {
      runAll(calls(before, reported));
    } finally {
      if (!changes.compareAndSet(seen, 0)) {
        callbacks.run(this::call);
      }
    }
  }

  private List<Runnable> calls(Offer told, Offer offer) {
    List<Runnable> calls = new ArrayList<>();
    State before = told == null || told.removals != offer.removals ? null : told.state;
    State now = offer.state;
    boolean sameLead = before != null && before.led.equals(now.led);
    if (told != null && told.state.led.isPresent() && !sameLead) {
      calls.add(listener::leadershipLost);
    }
    if (before == null) {
      warn(Optional.empty());
      calls.add(() -> listener.warnThrough(this::warn));
    }
    if (before == null || !before.era.equals(now.era)
        || !before.configuration.equals(now.configuration)) {
      calls.add(() -> listener.configurationChanged(now.era, now.configuration));
    }
    if (now.caughtUp && (before == null || !before.caughtUp)) {
      calls.add(listener::caughtUp);
    }
    if (before == null || !before.leader.equals(now.leader)) {
      calls.add(() -> listener.leaderChanged(now.leader));
    }
    if (now.led.isPresent() && !sameLead) {
      calls.add(() -> listener.leadershipGained(now.led.get()));
    }
    return calls;
  }

  /** An exception must not prevent the other calls; the executor logs it. */
  private static void runAll(List<Runnable> calls) {
    if (!calls.isEmpty()) {
      try {
        calls.get(0).run();
      } finally {
        runAll(calls.subList(1, calls.size()));
      }
    }
  }
}
