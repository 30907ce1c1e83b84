package io.synod.peers.timing;

import io.synod.api.effect.Timers;

/**
 * What a timer is for. A single node runs each timer when it is due. A host has thousands of nodes,
 * and delays their timers as far as their kinds allow. Only plugins set timers without a kind.
 */
public enum TimerKind {
  /** Ends a wait, once. It is never delayed, and runs also while the node sleeps. */
  DEADLINE,
  /** Looks again for what is about to happen. A host slows it down if that does not happen. */
  POLL,
  /** Repeats a question. A host runs it in the node's next round, and not while the node sleeps. */
  RETRANSMISSION,
  /** A task of the {@link Schedule}. It also runs in rounds, but does not keep them quick. */
  PERIODIC;

  /** Timers that tell the kinds apart. */
  public interface Aware extends Timers {
    Timer after(TimerKind kind, long delayNanos, Runnable task);
  }

  /** As {@link Timers#after}, for a timer of this kind. */
  public Timers.Timer after(Timers timers, long delayNanos, Runnable task) {
    return timers instanceof Aware aware
        ? aware.after(this, delayNanos, task) : timers.after(delayNanos, task);
  }

  /** The kind for the same timer while an election waits for it. */
  public TimerKind urgent() {
    return this == PERIODIC ? RETRANSMISSION : this;
  }
}
