package io.synod.host.replica;

import io.synod.api.effect.MessageHandler;
import io.synod.api.plugin.Plugin;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.peers.timing.TimerKind;
import java.time.Duration;

/**
 * Lets plugins rest that know nothing of hosts. Their timers have no kind, so it is guessed from
 * the delay. An election or a broadcast of their own would miss a peer that sleeps, so they get its
 * last heartbeat and report again; the network may duplicate any message. Synod's own layers need
 * neither.
 */
final class PluginAdapter implements TimerKind.Aware {
  /** Shorter timers only defer a task to a later turn. */
  private static final long EXACT_NANOS = Duration.ofMillis(2).toNanos();
  /** A plugin may also look at the clock between two rounds, and while the node sleeps. */
  private static final long REPLAY_NANOS = 3 * Schedule.STEADY_ROUND_NANOS / 2;

  private final PacedTimers timers;
  private boolean replays;
  private long replayedAt;

  PluginAdapter(PacedTimers timers) {
    this.timers = timers;
  }

  /** The node has these two layers. One that only wraps a layer of Synod counts as foreign. */
  void serves(Plugin election, Plugin broadcast) {
    replays = !election.getClass().getName().startsWith("io.synod.election.")
        || !broadcast.getClass().getName().startsWith("io.synod.broadcast.");
  }

  /** A long timer does not wake the node, because a plugin may set one for each heartbeat. */
  @Override
  public Timer after(long delayNanos, Runnable task) {
    if (delayNanos >= Durations.HEARTBEAT) {
      return timers.inRound(TimerKind.RETRANSMISSION, delayNanos, task);
    }
    return after(delayNanos < EXACT_NANOS ? TimerKind.DEADLINE : TimerKind.POLL, delayNanos, task);
  }

  @Override
  public Timer after(TimerKind kind, long delayNanos, Runnable task) {
    return timers.after(kind, delayNanos, task);
  }

  @Override
  public Timer lazily(long delayNanos, Runnable task) {
    return timers.lazily(delayNanos, task);
  }

  /** Whether the election or the broadcast is not one of Synod. */
  boolean hasForeignLayer() {
    return replays;
  }

  boolean isReplayDue(long now) {
    return replays && now - replayedAt >= REPLAY_NANOS;
  }

  /** Delivers the last heartbeat and report of each reachable peer, if a plugin needs them. */
  void replay(PeerReplicas peers, Liveness hosts, long now, MessageHandler node) {
    if (replays) {
      replayedAt = now;
      peers.forEach(peer -> {
        if (peer.isReachable(hosts)) {
          peer.lastWords().forEach(message -> node.onMessage(peer.id(), message));
        }
      });
    }
  }
}
