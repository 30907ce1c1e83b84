package io.synod.host.replica;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Another replica of the group. It sends no heartbeats while it rests. So as long as its host runs
 * and does not call it missing, its last heartbeat and report are delivered again and again. The
 * network may duplicate any message, so this needs no rule in the protocol.
 */
final class PeerReplica {
  /** A peer with work is awake, and soon reports or votes, unless its disk hangs. */
  private static final long OWED_NANOS = Duration.ofSeconds(5).toNanos();

  private final NodeId id;
  private final Copy copy;
  private Message heartbeat;
  private Message progress;
  /** Of its host when it was last heard. */
  private int run;
  private Standing standing = Standing.UNHEARD;
  /** When it was first given work after its last report. */
  private OptionalLong owesSince = OptionalLong.empty();
  private boolean overdue;

  private enum Standing {
    UNHEARD,
    HEARD,
    /** Its host has said so, and the node does not know that yet. */
    MISSING,
    DOWN
  }

  PeerReplica(NodeId id, Copy copy) {
    this.id = id;
    this.copy = copy;
  }

  NodeId id() {
    return id;
  }

  Copy copy() {
    return copy;
  }

  /** A routine message counts for more if it is news. */
  Urgency heard(Message message, int hostRun) {
    Urgency urgency = Urgency.of(message);
    if (message instanceof BroadcastMessage.NodeProgress
        || message instanceof RegisterMessage.Accepted || run != hostRun) {
      urgency = overdue ? Urgency.UNUSUAL : urgency;
      owesSince = OptionalLong.empty();
      overdue = false;
    }
    if (standing != Standing.HEARD || run != hostRun) {
      heartbeat = null;
      progress = null;
      run = hostRun;
      standing = Standing.HEARD;
      urgency = Urgency.UNUSUAL;
    }
    if (message instanceof ElectionMessage.Alive && !message.equals(heartbeat)) {
      heartbeat = message;
      return Urgency.UNUSUAL;
    } else if (message instanceof BroadcastMessage.NodeProgress && !message.equals(progress)) {
      progress = message;
      return urgency == Urgency.ROUTINE ? Urgency.WORK : urgency;
    }
    return urgency;
  }

  /** It is sent a message that wakes it. */
  void givenWork(long now) {
    owesSince = owesSince.isEmpty() ? OptionalLong.of(now) : owesSince;
  }

  /** Its answers may wait at this host, or its own is as busy. */
  void excuse() {
    owesSince = overdue ? owesSince : OptionalLong.empty();
  }

  void missing() {
    standing = standing == Standing.HEARD || standing == Standing.MISSING
        ? Standing.MISSING : Standing.DOWN;
  }

  /** Whether it probably gets what is sent to it. */
  boolean isReachable(Liveness hosts) {
    return standing == Standing.HEARD && !overdue
        && hosts.of(copy.host()) instanceof Liveness.Up up && up.run() == run && up.mutual();
  }

  /** Whether it has not been heard since the start of this replica, or since its failure. */
  boolean isAbsent() {
    return standing != Standing.HEARD;
  }

  boolean isMissing() {
    return standing == Standing.MISSING || standing == Standing.DOWN;
  }

  void repeat(Liveness hosts, long now, MessageHandler node) {
    overdue = owesSince.isPresent() && now - owesSince.getAsLong() >= OWED_NANOS;
    if (isReachable(hosts)) {
      if (heartbeat != null) {
        node.onMessage(id, heartbeat);
      }
      if (progress != null) {
        node.onMessage(id, progress);
      }
    }
  }

  /** Whether it has failed, and the node does not know that. */
  boolean hasFailed(Liveness hosts) {
    Liveness.Presence host = hosts.of(copy.host());
    return standing == Standing.MISSING || standing == Standing.HEARD
        && (host instanceof Liveness.Down || host instanceof Liveness.Up up && up.run() != run);
  }

  void tellFailure(MessageHandler node) {
    standing = Standing.DOWN;
    node.onDown(id);
  }
}
