package io.synod.replication;

import io.synod.api.model.InstanceId;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.machine.Call;
import java.util.ArrayList;
import java.util.List;

/**
 * The decisions with which a node has started. Those of a long journal are delivered only after the
 * start, as the state machine has room for them. Loop thread only.
 */
public final class ReplayedJournal {
  private final MachineSide machine;
  private final List<Runnable> waiting = new ArrayList<>();
  private InstanceId end = InstanceId.NONE;
  private boolean isDelivered = true;

  ReplayedJournal(MachineSide machine) {
    this.machine = machine;
  }

  void start(InstanceId decided, InstanceId delivered) {
    end = decided;
    isDelivered = false;
    delivered(delivered);
  }

  /** The log up to {@code upTo} is delivered, or replaced by a snapshot. */
  void delivered(InstanceId upTo) {
    if (!isDelivered && !upTo.before(end)) {
      isDelivered = true;
      if (machine.handed().before(end)) { // a command to skip holds the rest back
        end = machine.handed();
      }
      waiting.forEach(this::whenApplied);
      waiting.clear();
    }
  }

  /** No read may see an earlier state than that after this instance. */
  InstanceId end() {
    return end;
  }

  /**
   * Runs {@code then} when the replayed decisions are applied, except those that wait for a skip.
   */
  public void whenApplied(Runnable then) {
    if (isDelivered) {
      machine.calls().append(Call.marker(then));
    } else {
      waiting.add(then);
    }
  }
}
