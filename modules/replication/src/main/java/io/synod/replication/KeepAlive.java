package io.synod.replication;

import io.synod.api.format.Feature;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import io.synod.replication.session.Session;
import io.synod.replication.session.SessionTable;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Writes the entries that keep a session open while its owner is connected to this node and sends
 * no commands: at most four in each session timeout, unless one is lost.
 */
public final class KeepAlive {
  /** An entry that has not been applied after this part of the timeout may be lost. */
  private static final int RESEND_PART = 16;

  private final MachineSide machine;
  private final LeaderForwarder forwarder;
  private final LongSupplier estimatedMillis;
  private final Set<Long> sent = new TreeSet<>();
  /** Those that could not be looked up, because the state machine was running. */
  private final Set<Long> later = new TreeSet<>();
  private long clearedNanos;

  /** {@code estimatedMillis} estimates the current log time. */
  KeepAlive(MachineSide machine, LeaderForwarder forwarder, LongSupplier estimatedMillis) {
    this.machine = machine;
    this.forwarder = forwarder;
    this.estimatedMillis = estimatedMillis;
  }

  /** The owner of that session is connected. An unknown session causes no entry. */
  public void keep(long number) {
    if (!machine.calls().isBetweenSlices()) {
      later.add(number);
      return;
    }
    Session session = machine.applier().sessions().get(number);
    if (session != null && isDue(session) && !sent.contains(number)
        && forwarder.offer(LogEntry.keepAlive(number))) {
      sent.add(number);
    }
  }

  /**
   * Sessions become due together, at fixed steps of the log time. Otherwise each renewal would
   * advance the time to where the next one is due, and an idle log would never come to rest.
   */
  private boolean isDue(Session session) {
    long step = timeoutMillis() / (2 * SessionTable.RENEWALS);
    return nowMillis() / step - session.lastActive() / step >= 2;
  }

  /** An idle log can stay idle only if its format lets sessions outlast idle time. */
  private long nowMillis() {
    return Feature.IDLE_SESSIONS.isIn(machine.state().format())
        ? machine.state().timeMillis() : estimatedMillis.getAsLong();
  }

  private long timeoutMillis() {
    return machine.state().limits().sessionTimeoutMillis();
  }

  /** Called regularly, between slices. */
  void check(long nowNanos) {
    long timeout = TimeUnit.MILLISECONDS.toNanos(timeoutMillis());
    // Copies of an entry that waits for the state machine would add to the lag. But no lag may
    // hold back the next regular renewal.
    long resend = Math.min(
        timeout / RESEND_PART + machine.calls().lagNanos(), timeout / SessionTable.RENEWALS);
    if (sent.isEmpty() || nowNanos - clearedNanos >= resend) {
      clearedNanos = nowNanos;
      sent.clear();
    }
    later.forEach(this::keep);
    later.clear();
  }

  /** The entries that were sent may be lost. */
  void sendAgain() {
    sent.clear();
  }
}
