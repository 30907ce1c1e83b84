package io.synod.api.election;

import io.synod.api.message.ElectionMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Forwards all calls to another election, also those that later releases add.
 * A decorator extends it and overrides some of them.
 */
public abstract class ForwardingElection implements WeakLeaderElection {
  /** Receives the calls. */
  protected final WeakLeaderElection inner;

  /** Forwards to {@code inner}. */
  protected ForwardingElection(WeakLeaderElection inner) {
    this.inner = Objects.requireNonNull(inner, "inner");
  }

  @Override
  public Optional<NodeId> leader() {
    return inner.leader();
  }

  @Override
  public void onChange(Consumer<Optional<NodeId>> listener) {
    inner.onChange(listener);
  }

  @Override
  public void start(long epoch) {
    inner.start(epoch);
  }

  @Override
  public void eligible(boolean eligible) {
    inner.eligible(eligible);
  }

  @Override
  public void members(Configuration configuration) {
    inner.members(configuration);
  }

  @Override
  public void onMessage(NodeId from, ElectionMessage message) {
    inner.onMessage(from, message);
  }

  @Override
  public void onHeartbeat(NodeId from) {
    inner.onHeartbeat(from);
  }

  @Override
  public void onDown(NodeId peer) {
    inner.onDown(peer);
  }

  @Override
  public Set<NodeId> suspected() {
    return inner.suspected();
  }

  @Override
  public boolean isHeardByFollower(NodeId acceptor) {
    return inner.isHeardByFollower(acceptor);
  }

  @Override
  public void transferTo(NodeId successor) {
    inner.transferTo(successor);
  }

  @Override
  public Set<NodeId> candidates() {
    return inner.candidates();
  }

  @Override
  public void onDeposed() {
    inner.onDeposed();
  }

  /** @deprecated As in the interface. */
  @Deprecated
  @Override
  public void onSignOfLife(NodeId from) {
    inner.onSignOfLife(from);
  }

  /** @deprecated As in the interface. */
  @Deprecated
  @Override
  public void prefer(NodeId successor) {
    inner.prefer(successor);
  }
}
