package io.synod.testkit.simulator.network;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.MessageChange;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Changes single messages of a run. Counts messages in the same way as traces, so that a message
 * has the number that a trace shows.
 */
public final class MessageChanges implements Observer {
  /** What {@link MessageChange#DELAY} adds. */
  static final long DELAY = 5 * EventSimulator.MILLI;

  private final Map<Long, MessageChange> changes;
  private long sent;

  MessageChanges(Map<Long, MessageChange> changes) {
    this.changes = changes;
  }

  /** The observer for the changes of a run, if it has any; must be called like a trace. */
  public static List<Observer> of(SimulationOptions options, NetworkFaults faults) {
    if (options.messages().isEmpty()) {
      return List.of();
    }
    MessageChanges changes = new MessageChanges(options.messages());
    faults.changes(changes);
    return List.of(changes);
  }

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    sent++;
  }

  @Override
  public void passiveSaid(NodeId passive, NodeRun to, Message message) {
    sent++;
  }

  /** The change of the message that was sent last. */
  Optional<MessageChange> ofLast() {
    return changes.isEmpty() ? Optional.empty() : Optional.ofNullable(changes.get(sent));
  }
}
