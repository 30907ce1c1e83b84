package io.synod.runtime.node;

import io.synod.api.model.InstanceId;
import io.synod.node.NodeCore;
import io.synod.runtime.node.monitor.MachineExtras;
import io.synod.runtime.node.monitor.StateHeap;

/** Tells the host how much heap the state of one replica needs. On the loop of that replica. */
final class StateSizeTracker {
  private final StateHeap.OfHost states;
  private final long number;
  private final NodeCore core;
  private final MachineExtras extras;
  private InstanceId weighedAt = InstanceId.NONE;

  /** Begins when the state is restored; until then its host counts it as loading. */
  StateSizeTracker(StateHeap.OfHost states, long number, LogNode node) {
    this.states = states;
    this.number = number;
    this.core = node.core();
    this.extras = node.extras();
    states.atLeast(number, extras.stateBytes());
    extras.onSize(bytes -> {
      if (hasCurrentSnapshot()) {
        states.weighed(number, bytes);
      } else {
        states.atLeast(number, bytes);
      }
    });
  }

  private InstanceId decided() {
    return core.layers().broadcast().decided();
  }

  private boolean hasCurrentSnapshot() {
    return core.layers().snapshots().newest().filter(one -> one.last().equals(decided()))
        .isPresent();
  }

  /** Measures the state, unless its size is known or a snapshot is about to show it. */
  void weigh(Runnable then) {
    if (weighedAt.equals(decided()) || hasCurrentSnapshot() || core.isTakingSnapshot()) {
      then.run();
      return;
    }
    weighedAt = decided();
    extras.weigh(bytes -> {
      bytes.ifPresent(size -> states.weighed(number, size));
      then.run();
    });
  }
}
