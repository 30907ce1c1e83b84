package io.synod.broadcast;

import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Sends decisions and progress reports to the members of all eras in use, and to nodes that were
 * invited to catch up before they become members.
 */
final class ProgressTracker {
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final TreeSet<NodeId> joiningNodes = new TreeSet<>();

  ProgressTracker(NodeContext context, ConfigurationSource configurations) {
    this.context = context;
    this.configurations = configurations;
  }

  /** Each invitation asks the node again how far it is. */
  void invite(NodeId node, boolean joining) {
    if (joining) {
      joiningNodes.add(node);
      tellActiveEra(node);
    } else {
      joiningNodes.remove(node);
    }
  }

  boolean isJoining(NodeId node) {
    return joiningNodes.contains(node);
  }

  /** Sends to all other nodes at the end of this turn. */
  void tell(Message message) {
    toOthers(id -> context.effects().sendNow(id, message));
  }

  /** Sends the report to all other nodes after everything in it is on disk. */
  void report(NodeProgress progress) {
    toOthers(id -> context.effects().sendAfterSync(id, progress));
  }

  private void toOthers(Consumer<NodeId> send) {
    List<NodeId> members = configurations.learners();
    for (NodeId id : members) {
      if (!id.equals(context.self())) {
        send.accept(id);
      }
    }
    for (NodeId id : joiningNodes) {
      if (!members.contains(id)) {
        send.accept(id);
      }
    }
  }

  /** Receives a report; tells the sender the active era if it does not know it. */
  void heard(NodeId from, NodeProgress progress, NodeProgress own) {
    if (progress.active().compareTo(configurations.active()) < 0) {
      tellActiveEra(from);
    }
    // An auxiliary of an earlier release would copy the state after such a report.
    if (!configurations.learners().contains(from) && concerns(progress, own)
        && !configurations.activeConfiguration().isAuxiliary(from)) {
      context.effects().sendAfterSync(from, own);
    }
  }

  /**
   * Whether a node outside the known members needs a report of this node. It does if it is behind,
   * or if this node is a member of the active era and the other node has left it. The other node
   * then counts this node as a member and does not answer again. Two auxiliaries do not answer each
   * other.
   */
  private boolean concerns(NodeProgress other, NodeProgress own) {
    boolean behind = other.decided().before(own.decided());
    boolean sameEra = other.active().equals(own.active());
    return behind || sameEra
        && configurations.configuration(own.active()).learners().contains(context.self());
  }

  private void tellActiveEra(NodeId to) {
    Era active = configurations.active();
    context.effects()
        .sendNow(to, new ConfigurationActive(active, configurations.configuration(active)));
  }
}
