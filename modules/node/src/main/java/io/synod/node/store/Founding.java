package io.synod.node.store;

import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.node.peers.PeerNetwork;
import io.synod.peers.timing.TimerKind;
import io.synod.reconfig.ChangeSettings;

/**
 * Decides whether the empty store of an initial member may help to found a cluster. If the cluster
 * has grown and its initial members have lost their disks, these would confirm each other's stores
 * as the first ones. Only the later members know better, so a new store listens for them first.
 */
final class Founding {
  /** What a new store knows about an existing cluster; it only moves forward. */
  private enum Stage {
    LISTENING,
    /** None has called, or only initial acceptors, which know the first stores. */
    INITIAL_MEMBERS,
    /** Other members have data, and they take no part in the admission of stores. */
    LATER_MEMBERS
  }

  private final NodeContext context;
  private final PeerNetwork network;
  private final Runnable changed;
  private Stage stage = Stage.LISTENING;

  Founding(NodeContext context, PeerNetwork network, Runnable changed) {
    this.context = context;
    this.network = network;
    this.changed = changed;
  }

  void start() {
    long wait = network.timeToBeCalled().toNanos();
    if (isForbidden()) {
      return;
    } else if (wait == 0) {
      reach(Stage.INITIAL_MEMBERS);
    } else {
      TimerKind.DEADLINE.after(context.timers(), wait, () -> reach(Stage.INITIAL_MEMBERS));
    }
  }

  /** That node, which may be this one, knows that era and that much of a log. */
  void exists(NodeId node, Era era, InstanceId decided) {
    boolean hasLog = !decided.equals(InstanceId.NONE);
    if (!era.equals(Era.ZERO)
        || hasLog && !context.initialConfiguration().acceptors().contains(node)
        || hasLog && isForbidden() && context.initialConfiguration().members().size() == 1) {
      reach(Stage.LATER_MEMBERS);
    } else if (hasLog) {
      reach(Stage.INITIAL_MEMBERS);
    }
  }

  /** A node that is no initial acceptor has data of the cluster. */
  void laterMemberExists() {
    reach(Stage.LATER_MEMBERS);
  }

  private void reach(Stage next) {
    if (stage.compareTo(next) < 0) {
      stage = next;
      changed.run();
    }
  }

  boolean isListening() {
    return stage == Stage.LISTENING;
  }

  boolean isTooLate() {
    return stage == Stage.LATER_MEMBERS;
  }

  /** A host founds its groups when the master says so. */
  private boolean isForbidden() {
    return !context.settings().get(ChangeSettings.BOOTSTRAP) && !network.keepsStrangersOut();
  }

  /** Whether the new store listens until it is called, and not only for a moment. */
  boolean isHeldBack() {
    return isListening() && isForbidden();
  }
}
