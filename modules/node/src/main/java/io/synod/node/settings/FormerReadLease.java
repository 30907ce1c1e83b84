package io.synod.node.settings;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.register.LocalAcceptor;
import io.synod.peers.timing.TimerKind;
import java.time.Duration;

/**
 * An acceptor that restarts waits for the longest read lease that it may have granted. If the
 * duration was lowered meanwhile, that is the former one, which the store has recorded. Loop thread
 * only.
 */
final class FormerReadLease {
  private final NodeContext context;
  private final LocalAcceptor acceptor;
  private boolean mayLast;

  FormerReadLease(NodeContext context, LocalAcceptor acceptor) {
    this.context = context;
    this.acceptor = acceptor;
  }

  /** A longer duration is on disk before the first grant, a shorter one after the wait. */
  void start(StoredSettings stored, Duration now) {
    Duration former = stored.get(NodeSettings.READ_LEASE).map(Duration::parse).orElse(now);
    mayLast = former.compareTo(now) > 0 && acceptor.currentBallot().isPresent();
    Runnable over = () -> {
      mayLast = false;
      stored.put(NodeSettings.READ_LEASE, now.toString());
    };
    if (mayLast) {
      TimerKind.DEADLINE.after(context.timers(), former.toNanos(), over);
    } else {
      over.run();
    }
  }

  /** Whether the acceptor must ignore the request; only its highest promise can hold a lease. */
  boolean keepsOut(NodeId from, Message request) {
    return mayLast && (request instanceof Prepare || request instanceof StartBallot)
        && !from.equals(acceptor.promised().proposer());
  }
}
