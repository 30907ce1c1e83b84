package io.synod.host.replica;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import io.synod.peers.timing.Schedule;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Another replica of the group. It sends no heartbeats while it sleeps. So this host vouches for it
 * as long as its host runs and does not call it missing, and it reports when it is given work.
 */
final class PeerReplica {
  /** A peer with work is awake, and soon reports or votes, unless its disk hangs. */
  private static final long OWED_NANOS =
      Schedule.BUSY_ROUND_NANOS + 2 * Schedule.STEADY_ROUND_NANOS;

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
  private Liveness known = Liveness.UNKNOWN;
  private Liveness.Presence presence = new Liveness.Down();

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
      urgency = urgency.asNews();
    }
    if (message instanceof ElectionMessage.Alive && !message.equals(heartbeat)) {
      heartbeat = message;
      return urgency.asNews();
    } else if (message instanceof BroadcastMessage.NodeProgress && !message.equals(progress)) {
      Urgency ofReport = progress == null ? Urgency.SEQUEL : Urgency.WORK;
      progress = message;
      return urgency == Urgency.ROUTINE ? ofReport : urgency;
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
        && presence(hosts) instanceof Liveness.Up up && up.run() == run && up.mutual();
  }

  /** Whether it has not been heard since the start of this replica, or since its failure. */
  boolean isAbsent() {
    return standing != Standing.HEARD;
  }

  boolean isMissing() {
    return standing == Standing.MISSING || standing == Standing.DOWN;
  }

  /** Whether it is reachable, and its last report is from its present run. */
  boolean isVouchedFor(Liveness hosts) {
    return progress != null && isReachable(hosts);
  }

  /** Whether its last heartbeat names the same members and the same leader. */
  boolean agreesWith(ElectionMessage.Alive own) {
    return heartbeat instanceof ElectionMessage.Alive its && its.trusted().equals(own.trusted())
        && its.epochs().keySet().equals(own.epochs().keySet());
  }

  void checkOverdue(long now) {
    overdue = owesSince.isPresent() && now - owesSince.getAsLong() >= OWED_NANOS;
  }

  /** Its last heartbeat and report. */
  List<Message> lastWords() {
    return Stream.of(heartbeat, progress).filter(Objects::nonNull).toList();
  }

  /** Whether it has failed, and the node does not know that. */
  boolean hasFailed(Liveness hosts) {
    Liveness.Presence host = presence(hosts);
    return standing == Standing.MISSING || standing == Standing.HEARD
        && (host instanceof Liveness.Down || host instanceof Liveness.Up up && up.run() != run);
  }

  void tellFailure(MessageHandler node) {
    standing = Standing.DOWN;
    node.onDown(id);
  }

  /** Each message asks, and the answer seldom changes. */
  private Liveness.Presence presence(Liveness hosts) {
    if (hosts != known) {
      known = hosts;
      presence = hosts.of(copy.host());
    }
    return presence;
  }
}
