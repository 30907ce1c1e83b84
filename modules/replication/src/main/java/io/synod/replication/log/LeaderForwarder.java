package io.synod.replication.log;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.message.ReplicationMessage.ForwardRefused;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Sends log entries to the leader. If this node leads, it passes them to its own broadcast;
 * otherwise it sends them to the elected leader, in one message per turn.
 */
public final class LeaderForwarder {
  private static final int MESSAGE_BYTES = 1 << 20;

  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final List<byte[]> outgoing = new ArrayList<>();
  /** At the leader: the nodes of which the rest of a message waits for an empty queue. */
  private final Set<NodeId> waiting = new TreeSet<>();
  private Optional<NodeId> leader = Optional.empty();
  /** Null once a command has passed. */
  private BooleanSupplier holdsFirstCommand;
  private int outgoingBytes;
  private long proposedBytes;

  public LeaderForwarder(NodeContext context, TotalOrderBroadcast broadcast) {
    this.context = context;
    this.broadcast = broadcast;
  }

  public void leader(Optional<NodeId> now) {
    flush();
    leader = now;
  }

  public Optional<NodeId> leader() {
    return leader;
  }

  /** Whether a leader can accept entries now. */
  public boolean open() {
    return broadcast.leading() || leader.isPresent() && !leader.get().equals(context.self());
  }

  /** Sets what keeps the commands of this node back, until the first of them has passed. */
  public void holdFirstCommandWhile(BooleanSupplier condition) {
    holdsFirstCommand = condition;
  }

  private boolean isHeld(byte[] entry) {
    if (holdsFirstCommand == null || !LogEntry.hasCommands(entry)) {
      return false;
    } else if (holdsFirstCommand.getAsBoolean()) {
      return true;
    }
    holdsFirstCommand = null;
    return false;
  }

  /** Gives an entry to the leader; false if there is none, it is overloaded, or it is too early. */
  public boolean offer(byte[] entry) {
    if (!open() || isHeld(entry)) {
      return false;
    }
    if (broadcast.leading()) {
      return propose(entry) == SubmitResult.ACCEPTED;
    }
    outgoing.add(entry);
    outgoingBytes += entry.length;
    if (outgoingBytes >= MESSAGE_BYTES) {
      flush();
    }
    return true;
  }

  /** As {@link #offer}, but only this node may propose the entry. */
  public boolean offerFenced(byte[] entry) {
    return !isHeld(entry)
        && counted(entry, broadcast.broadcastFenced(entry)) == SubmitResult.ACCEPTED;
  }

  private SubmitResult propose(byte[] entry) {
    return counted(entry, broadcast.broadcast(entry));
  }

  private SubmitResult counted(byte[] entry, SubmitResult result) {
    if (result == SubmitResult.ACCEPTED) {
      proposedBytes += entry.length;
    }
    return result;
  }

  /** About so many bytes of entries wait in the broadcast of this node. */
  public long proposedBytes() {
    return proposedBytes;
  }

  /** Up to so many of these bytes wait no more. */
  public void settled(long bytes) {
    proposedBytes = Math.max(0, proposedBytes - bytes);
  }

  public void flush() {
    if (!outgoing.isEmpty()) {
      leader.ifPresent(to -> context.effects().sendNow(to, new Forward(outgoing)));
      outgoing.clear();
      outgoingBytes = 0;
    }
  }

  /**
   * Proposes the entries of another node: all, or as many as are accepted. A command without room
   * does not hold back the commands of other sessions, which may free space.
   */
  public void onForward(NodeId from, Forward forward, Predicate<byte[]> hasRoom) {
    boolean refused = false;
    List<byte[]> entries = forward.entries();
    for (int i = 0; i < entries.size(); i++) {
      byte[] entry = entries.get(i);
      if (LogEntry.hasCommands(entry) ? !hasRoom.test(entry) : refused) {
        if (!refused) {
          context.effects().sendNow(from, new ForwardRefused(leader, true));
        }
        refused = true;
        continue;
      }
      SubmitResult result = propose(entry);
      if (result != SubmitResult.ACCEPTED) {
        boolean overloaded = result == SubmitResult.OVERLOADED;
        boolean tookStart = overloaded && !refused && i > 0;
        if (!(tookStart && keep(from, entries.subList(i, entries.size()), hasRoom))) {
          context.effects().sendNow(from, new ForwardRefused(leader, overloaded));
        }
        return;
      }
    }
  }

  /**
   * Returns whether the rest of a message will be proposed when the queue has room. Withdrawals
   * come many at once, and if they were refused their callers would time out without an outcome.
   */
  private boolean keep(NodeId from, List<byte[]> rest, Predicate<byte[]> hasRoom) {
    if (rest.stream().noneMatch(LogEntry::isWithdrawal) || !waiting.add(from)) {
      return false;
    }
    broadcast.afterAccepted(index -> {
      waiting.remove(from);
      onForward(from, new Forward(rest), hasRoom);
    });
    return true;
  }
}
