package io.synod.replication.apply;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.peers.timing.Durations;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Writes the limits into the log. While the log contains none, each leader first proposes those of
 * its own configuration, and the first ones applied are valid. Later any node can change them. Loop
 * thread only.
 */
public final class LimitsUpdate {
  /** A node that restarts needs some time to learn which limits the log has. */
  private static final long START_NANOS = Duration.ofMinutes(1).toNanos();

  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final MachineSide machine;
  private final LeaderForwarder forwarder;
  private final List<Change> changes = new ArrayList<>();
  private final long startedNanos;
  private boolean proposed;
  private long comparedAt;
  /** Why this node cannot work with certain limits, and what to do. */
  private final Function<Limits, Optional<String>> refusalReason;

  /** A requested change; it takes effect if the limits have been set {@code setBefore} times. */
  private static final class Change {
    private final long setBefore;
    private final Limits wanted;
    private final long deadline;
    private final Consumer<Limits> then;
    private final Consumer<RuntimeException> failed;
    private long sentNanos;

    Change(
        long setBefore, Limits wanted, long deadline, Consumer<Limits> then,
        Consumer<RuntimeException> failed) {
      this.setBefore = setBefore;
      this.wanted = wanted;
      this.deadline = deadline;
      this.then = then;
      this.failed = failed;
    }
  }

  public LimitsUpdate(
      NodeContext context, TotalOrderBroadcast broadcast, MachineSide machine,
      LeaderForwarder forwarder, Function<Limits, Optional<String>> refusalReason) {
    this.refusalReason = refusalReason;
    this.forwarder = forwarder;
    this.context = context;
    this.broadcast = broadcast;
    this.machine = machine;
    this.startedNanos = context.clock().nanos();
  }

  /** The limits for the next command that is applied here. */
  public Limits valid() {
    return machine.state().limits();
  }

  /**
   * Changes the limits through the log; calls {@code then} or {@code failed} once the outcome is
   * known.
   */
  public void change(
      UnaryOperator<Limits> change, Consumer<Limits> then, Consumer<RuntimeException> failed) {
    long now = context.clock().nanos();
    Limits wanted = Objects.requireNonNull(
        change.apply(machine.state().limits()), "the function returned no limits");
    refusalReason.apply(wanted).ifPresent(why -> {
      throw new IllegalArgumentException(why);
    });
    Change asked = new Change(machine.state().limitsSet(), wanted,
        now + context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT), then, failed);
    changes.add(asked);
    send(asked, now);
  }

  /** A duplicate in the log has no effect. */
  private void send(Change change, long now) {
    change.sentNanos = now;
    forwarder.offer(LogEntry.limits(change.setBefore, change.wanted));
  }

  /** Reports the outcome of changes; called regularly. */
  public void check(long now) {
    for (Change change : List.copyOf(changes)) {
      if (machine.state().limitsSet() > change.setBefore) {
        changes.remove(change);
        if (machine.state().limits().equals(change.wanted)) {
          change.then.accept(change.wanted);
        } else {
          change.failed.accept(new IllegalStateException("another request changed the limits"
              + " at the same time, to " + describe(machine.state().limits()) + "; try again"));
        }
      } else if (now - change.deadline >= 0) {
        changes.remove(change);
        change.failed.accept(new IllegalStateException("no quorum answered in time; 'synod limits"
            + " show' tells whether the limits have changed"));
      } else if (now - change.sentNanos >= Durations.COSTLY_RESEND) {
        send(change, now);
      }
    }
  }

  /** Called before this node's own commands of the turn. */
  public void endOfTurn() {
    if (machine.state().limitsSet() > 0) {
      compare();
    } else if (!broadcast.leading()) {
      proposed = false;
    } else if (!proposed && machine.applied().equals(machine.handed())) {
      byte[] entry = LogEntry.limits(0, ReplicationSettings.limits(context.settings()));
      proposed = broadcast.broadcast(entry) == TotalOrderBroadcast.SubmitResult.ACCEPTED;
    }
  }

  /**
   * Once after a start and after each change: tells an operator if the limits differ from those in
   * the file, or if this node cannot work with them. Soon after its start, the node then stops.
   */
  private void compare() {
    if (comparedAt == machine.state().limitsSet()
        || !machine.applied().equals(broadcast.decided())) {
      return;
    }
    comparedAt = machine.state().limitsSet();
    Settings settings = context.settings();
    Limits valid = machine.state().limits();
    refusalReason.apply(valid).ifPresent(why -> {
      context.log().warn(why);
      if (context.clock().nanos() - startedNanos < START_NANOS) {
        throw new IllegalStateException(why);
      }
    });
    Limits file = ReplicationSettings.limits(settings);
    if (ReplicationSettings.namesLimits(settings) && !file.equals(valid)) {
      context.log().info("the cluster has other limits than this node's configuration: "
          + describe(valid) + " instead of " + describe(file)
          + "; 'synod limits set' changes them for all nodes");
    }
  }

  private static String describe(Limits limits) {
    return "session-timeout " + limits.sessionTimeoutMillis() + "ms, max-result "
        + limits.resultBytes() + ", max-kept-results " + limits.keptResultBytes()
        + ", max-data " + limits.dataBytes();
  }
}
