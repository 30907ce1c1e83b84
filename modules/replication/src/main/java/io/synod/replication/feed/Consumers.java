package io.synod.replication.feed;

import io.synod.api.log.Position;
import io.synod.api.model.LogPoint;
import io.synod.api.node.OpenWork;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine.LogReader;
import io.synod.replication.apply.Applier;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.read.QueryContext;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Answers those who follow the log, or read the state to begin with. Loop thread only. */
public final class Consumers {
  private final AppliedLog log;
  private final LogFeed feed;
  private final StatePages pages;

  /**
   * From now on, notes the applied values in that log.
   *
   * @param catchUp a linearizable read without a query
   */
  public Consumers(NodeContext context, MachineSide machine, AppliedLog log, BooleanSupplier leads,
      Consumer<Consumer<ReadOutcome>> catchUp) {
    this.log = log;
    machine.onApplied(log::applied);
    this.feed = new LogFeed(context, log, leads, then -> catchUp.accept(outcome -> {
      if (outcome instanceof ReadOutcome.Answer) {
        then.run();
      }
    }));
    Applier applier = machine.applier();
    this.pages = new StatePages(context, machine.calls(),
        () -> applier.machine().openState(new QueryContext(applier, 0)), log::last, catchUp);
  }

  public void read(String cluster, Position after, int maxBytes, LogReader then) {
    if (StatePages.isPage(after)) {
      pages.read(cluster, after, maxBytes, then);
    } else {
      feed.read(cluster, after, maxBytes, then);
    }
  }

  /** Called when all results of the turn are in. */
  public void endOfTurn() {
    feed.endOfTurn();
    log.shrink();
  }

  /** A snapshot is about to replace the state. */
  public void beforeRestore() {
    pages.closeAll();
  }

  public void restored(LogPoint last) {
    feed.restored(last);
  }

  public OpenWork openWork() {
    return feed.openWork();
  }

  public boolean isAnyWaiting() {
    return feed.isAnyWaiting();
  }
}
