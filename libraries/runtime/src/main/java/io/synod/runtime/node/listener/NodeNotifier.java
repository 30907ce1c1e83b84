package io.synod.runtime.node.listener;

import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.node.NodeListener;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.callbacks.CallbackExecutor;
import io.synod.node.NodeCore;
import io.synod.runtime.node.listener.ListenerCalls.State;
import io.synod.security.ClientCertificate;
import io.synod.security.PlainText;
import io.synod.serving.LoopQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares the state of the node after each turn, and tells the listeners. Loop thread only. */
public final class NodeNotifier {
  private final ConfigurationSource configurations;
  private final NodeCore core;
  private final CallbackExecutor callbacks;
  private final LoopQueue loop;
  private final List<ListenerCalls> listeners = new ArrayList<>();
  /** Their last calls may still run; those of a listener that is added again must follow them. */
  private final List<ListenerCalls> removed = new ArrayList<>();
  private Optional<NodeListener> replaceable = Optional.empty();
  private State state;
  private Index index = Index.UNWANTED;
  private volatile Configuration active;

  /** The read that shows when this node has caught up. */
  private enum Index { UNWANTED, ASKED, FAILED, REACHED }

  public NodeNotifier(ConfigurationSource configurations,
      NodeCore core, CallbackExecutor callbacks, LoopQueue loop) {
    this.loop = loop;
    this.configurations = configurations;
    this.core = core;
    this.callbacks = callbacks;
  }

  /** Adds a listener that ends when another one of its class is added. It causes no read. */
  public void addReplaceable(NodeListener listener) {
    register(listener);
    replaceable = Optional.of(listener);
  }

  public void add(NodeListener listener) {
    replaceable.filter(own -> own.getClass() == listener.getClass()).ifPresent(this::remove);
    if (index == Index.UNWANTED) {
      awaitIndex();
    }
    register(listener);
    watchTenure();
  }

  /** The state machine's own listener works through the log, so a late end does it no harm. */
  private void watchTenure() {
    core.tenure().watch(listeners.stream().anyMatch(
        calls -> calls.followsLeadership() && replaceable.filter(calls::isFor).isEmpty()));
  }

  private void register(NodeListener listener) {
    if (listeners.isEmpty()) {
      state = current(); // nobody has followed it
    }
    ListenerCalls added = removed.stream().filter(calls -> calls.isFor(listener)).findFirst()
        .orElseGet(() -> new ListenerCalls(callbacks, listener, () -> loop.post(this::warn)));
    removed.remove(added);
    listeners.add(added);
    added.offer(state);
  }

  /** The index of a linearizable read covers everything that was acknowledged before. */
  private void awaitIndex() {
    index = Index.ASKED;
    core.machine().read(ReadMode.LINEARIZABLE, InstanceId.NONE, null,
        outcome -> index = outcome instanceof ReadOutcome.Answer ? Index.REACHED : Index.FAILED);
  }

  public void remove(NodeListener listener) {
    List<ListenerCalls> found = listeners.stream().filter(calls -> calls.isFor(listener)).toList();
    listeners.removeAll(found);
    watchTenure();
    found.forEach(ListenerCalls::remove);
    removed.addAll(found);
    warn();
  }

  private void warn() {
    core.report().applicationWarns(listeners.stream().flatMap(calls -> calls.warning().stream())
        .map(PlainText::line).reduce((one, other) -> one + ". Also: " + other));
  }

  public boolean hasListeners() {
    return !listeners.isEmpty();
  }

  /** Whether that node was a member after the last turn. Any thread. */
  public boolean isMember(String id) {
    Configuration known = active;
    return known != null && ClientCertificate.isMember(id, known);
  }

  public void endOfTurn() {
    active = configurations.activeConfiguration();
    if (!removed.isEmpty()) {
      removed.removeIf(ListenerCalls::isIdle);
    }
    if (listeners.isEmpty()) {
      return;
    }
    if (index == Index.FAILED) { // not in its callback, because a node may refuse reads at once
      awaitIndex();
    }
    core.tenure().requestToken();
    State now = current();
    if (!now.equals(state)) {
      tell(now);
    }
  }

  /** The node has stopped, so it does not lead any more. */
  public void ended() {
    if (state != null) {
      tell(state.stopped());
    }
  }

  private State current() {
    return new State(core.tenure().token(), core.tenure().leader(), configurations.active(),
        configurations.activeConfiguration(), isCaughtUp());
  }

  private boolean isCaughtUp() {
    return index == Index.REACHED;
  }

  private void tell(State now) {
    state = now;
    listeners.forEach(listener -> listener.offer(now));
  }
}
