package io.synod.host.replica;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import java.time.Duration;

/**
 * Another replica of the group. It sends no heartbeats while it rests. So as long as its host runs
 * and does not call it missing, its last heartbeat and report are delivered again and again. The
 * network may duplicate any message, so this needs no rule in the protocol.
 */
final class PeerReplica {
  /** With the grid of the timers, this is more often than any part of a node expects a report. */
  private static final long REPEAT_NANOS = Duration.ofMillis(150).toNanos();

  private final NodeId id;
  private final Copy copy;
  private Message heartbeat;
  private Message progress;
  private long repeatedAt;
  /** Of its host when it was last heard. */
  private int run;
  private Standing standing = Standing.UNHEARD;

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

  /** Whether that message is sent from time to time, also if there is nothing to do. */
  static boolean isRoutine(Message message) {
    return message instanceof ElectionMessage.Alive
        || message instanceof BroadcastMessage.NodeProgress
        || message instanceof StoreCheckMessage.LogState
        || message instanceof ReplicationMessage.RequestTime
        || message instanceof ReplicationMessage.TimeReply
        || message instanceof ReconfigMessage.Notice || message instanceof LinkMessage;
  }

  /** Returns whether the message is news, for which the node must be awake. */
  boolean heard(Message message, int hostRun) {
    boolean news = standing != Standing.HEARD || run != hostRun;
    if (news) {
      heartbeat = null;
      progress = null;
      run = hostRun;
      standing = Standing.HEARD;
    }
    if (message instanceof ElectionMessage.Alive) {
      news |= !message.equals(heartbeat);
      heartbeat = message;
    } else if (message instanceof BroadcastMessage.NodeProgress) {
      news |= !message.equals(progress);
      progress = message;
    }
    return news || !isRoutine(message);
  }

  void missing() {
    standing = standing == Standing.HEARD || standing == Standing.MISSING
        ? Standing.MISSING : Standing.DOWN;
  }

  /** Whether it probably gets what is sent to it. */
  boolean isReachable(Liveness hosts) {
    return standing == Standing.HEARD && hosts.of(copy.host()) instanceof Liveness.Up up
        && up.run() == run && up.mutual();
  }

  /** Whether it has not been heard since the start of this replica, or since its failure. */
  boolean isAbsent() {
    return standing != Standing.HEARD;
  }

  boolean isMissing() {
    return standing == Standing.MISSING || standing == Standing.DOWN;
  }

  void repeat(Liveness hosts, long now, MessageHandler node) {
    if (now - repeatedAt >= REPEAT_NANOS && isReachable(hosts)) {
      repeatedAt = now;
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

  /** The next call of {@link #repeat} delivers, whatever the origin of the clock. */
  PeerReplica knownSince(long now) {
    repeatedAt = now - REPEAT_NANOS;
    return this;
  }
}
