package io.synod.runtime.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.node.NodeListener;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.callbacks.CallbackExecutor;
import io.synod.runtime.node.ListenerCalls.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares the state of the node after each turn, and tells the listeners. Loop thread only. */
final class NodeNotifier {
  private final TotalOrderBroadcast broadcast;
  private final ConfigurationSource configurations;
  private final ReplicatedStateMachine machine;
  private final CallbackExecutor callbacks;
  private final List<ListenerCalls> listeners = new ArrayList<>();
  private State state;
  private boolean caughtUp;

  NodeNotifier(
      TotalOrderBroadcast broadcast, ConfigurationSource configurations,
      ReplicatedStateMachine machine, CallbackExecutor callbacks) {
    this.broadcast = broadcast;
    this.configurations = configurations;
    this.machine = machine;
    this.callbacks = callbacks;
  }

  void add(NodeListener listener) {
    if (state == null) {
      state = current();
      awaitIndex();
    }
    ListenerCalls added = new ListenerCalls(callbacks, listener);
    listeners.add(added);
    added.offer(state);
  }

  /** The index of a linearizable read covers everything that was acknowledged before. */
  private void awaitIndex() {
    machine.read(ReadMode.LINEARIZABLE, InstanceId.NONE, null, outcome -> {
      if (outcome instanceof ReadOutcome.Answer) {
        caughtUp = true;
      } else {
        awaitIndex(); // no leader was known
      }
    });
  }

  void remove(NodeListener listener) {
    listeners.removeIf(calls -> calls.isFor(listener));
  }

  void endOfTurn() {
    if (listeners.isEmpty()) {
      return;
    }
    Optional<InstanceId> led = broadcast.leadingSince();
    if (led.isEmpty() && broadcast.leading()) {
      broadcast.proposeLogTime(); // proposes an entry, whose instance is the token
    }
    Era era = configurations.active();
    if (!led.equals(state.led()) || !era.equals(state.era()) || caughtUp != state.caughtUp()) {
      tell(current());
    }
  }

  /** The node has stopped, so it does not lead any more. */
  void ended() {
    if (state != null) {
      tell(new State(Optional.empty(), state.era(), state.configuration(), state.caughtUp()));
    }
  }

  private State current() {
    Era era = configurations.active();
    return new State(
        broadcast.leadingSince(), era, configurations.configuration(era), caughtUp);
  }

  private void tell(State now) {
    state = now;
    listeners.forEach(listener -> listener.offer(now));
  }
}
