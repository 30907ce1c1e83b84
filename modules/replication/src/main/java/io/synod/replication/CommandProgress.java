package io.synod.replication;

import io.synod.api.plugin.NodeContext;
import io.synod.replication.limits.StallWatch;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import io.synod.replication.session.OwnSession;

/**
 * Notices when commands make no progress: those of this node's callers, and those that other nodes
 * have sent to this one as their leader. The probe keeps a session alive that does not exist. Every
 * release reads this entry, and it changes nothing. Loop thread only.
 */
final class CommandProgress {
  private final NodeContext context;
  private final LeaderForwarder forwarder;
  private final StallWatch own;
  private final StallWatch forwarded;
  /** The session that the probes name; 0 before the first probe. Real sessions are positive. */
  private long probeSession;

  CommandProgress(NodeContext context, LeaderForwarder forwarder) {
    this.context = context;
    this.forwarder = forwarder;
    this.own = new StallWatch(context.clock(), this::probe);
    this.forwarded = new StallWatch(context.clock(), this::probe);
  }

  private void probe() {
    if (probeSession == 0) { // the probes of other nodes show nothing about the way from this one
      probeSession = context.random().nextLong(Long.MIN_VALUE, OwnSession.NO_SESSION);
    }
    forwarder.offer(LogEntry.keepAlive(probeSession));
  }

  /** Called many times a second; {@code waiting} tells whether a caller's command waits now. */
  void check(boolean waiting) {
    own.check(waiting);
    forwarded.check(false);
  }

  /** A caller at this node has its answer. */
  void answered() {
    own.end();
  }

  /** The log has named a session that does not exist. */
  void unknownSession(long session, boolean waiting) {
    if (session == probeSession && !waiting) {
      own.end();
    }
  }

  /** Another node has sent entries for the log. */
  void forwarded() {
    if (forwarder.leader().filter(context.self()::equals).isPresent()) {
      forwarded.requested();
    }
  }

  /** The log has grown. */
  void delivered() {
    forwarded.end();
  }

  /**
   * Instead of {@link #check} while this node applies no log, so that no probe would be answered.
   * Commands that wait count already, because the node may be about to become a member.
   */
  void watchWithoutLog(boolean waiting) {
    if (waiting) {
      own.requested();
    } else {
      own.end();
    }
    forwarded.end();
  }

  long stalledNanos() {
    return Math.max(own.nanos(), forwarded.nanos());
  }
}
