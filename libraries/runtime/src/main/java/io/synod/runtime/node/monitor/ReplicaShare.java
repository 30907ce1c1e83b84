package io.synod.runtime.node.monitor;

import io.synod.api.node.NodeObserver;
import io.synod.api.node.ProcessCounts;
import io.synod.api.node.ProcessCounts.Sum;
import io.synod.node.NodeCore;

/** The part of one replica in the sums of its host. Loop thread only, except as an observer. */
public final class ReplicaShare implements NodeObserver {
  private final ProcessCounts host;
  private final long[] added = new long[Sum.values().length];
  private NodeCore core;

  public ReplicaShare(ProcessCounts host) {
    this.host = host;
  }

  /** What the replica has replayed is no new work. */
  public void follow(NodeCore started) {
    core = started;
    added[Sum.DECIDED.ordinal()] = decided();
    added[Sum.COMMANDS.ordinal()] = core.report().commands();
  }

  private long decided() {
    return core.layers().broadcast().decided().number();
  }

  /** Called after each turn. */
  public void update() {
    set(Sum.DECIDED, decided());
    set(Sum.COMMANDS, core.report().commands());
    set(Sum.WAITING, core.report().waiting());
    set(Sum.MACHINES_BEHIND, core.report().isMachineBehind() ? 1 : 0);
  }

  @Override
  public synchronized void snapshot(long bytes, boolean done) {
    set(Sum.SNAPSHOT_BYTES, done ? 0 : bytes);
  }

  /** The replica has stopped. */
  public void leave() {
    set(Sum.WAITING, 0);
    set(Sum.MACHINES_BEHIND, 0);
    snapshot(0, true);
  }

  private void set(Sum sum, long value) {
    if (value != added[sum.ordinal()]) {
      host.add(sum, value - added[sum.ordinal()]);
      added[sum.ordinal()] = value;
    }
  }
}
