package io.synod.api.model;

import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Forwards all calls to another quorum system, also those that later releases add. A decorator
 * extends it and overrides some of them. {@link #isWriteQuorum} and {@link #quorumWatermark} state
 * the same rule: a decorator that changes one must change both.
 */
public abstract class ForwardingQuorumSystem implements QuorumSystem {
  /** Receives the calls. */
  protected final QuorumSystem inner;

  /** Forwards to {@code inner}. */
  protected ForwardingQuorumSystem(QuorumSystem inner) {
    this.inner = Objects.requireNonNull(inner, "inner");
  }

  /** The same decorator around another system, which {@link #excluding} of the inner one made. */
  protected abstract QuorumSystem around(QuorumSystem other);

  @Override
  public List<NodeId> acceptors() {
    return inner.acceptors();
  }

  @Override
  public boolean isReadQuorum(Set<NodeId> answered) {
    return inner.isReadQuorum(answered);
  }

  @Override
  public boolean isWriteQuorum(Set<NodeId> voted) {
    return inner.isWriteQuorum(voted);
  }

  @Override
  public long quorumWatermark(long[] reached) {
    return inner.quorumWatermark(reached);
  }

  @Override
  public boolean expectsAuxiliaries() {
    return inner.expectsAuxiliaries();
  }

  @Override
  public boolean expectsLostVotes() {
    return inner.expectsLostVotes();
  }

  /** @deprecated As in the interface. */
  @Deprecated
  @Override
  public long reachedByWriteQuorum(long[] reached) {
    return inner.reachedByWriteQuorum(reached);
  }

  @Override
  public QuorumSystem excluding(Set<NodeId> recovered) {
    return decorated(inner.excluding(recovered));
  }

  /** @deprecated As in the interface. */
  @Deprecated
  @Override
  public QuorumSystem without(Set<NodeId> recovered) {
    return decorated(inner.without(recovered));
  }

  /** Callers compare by identity to find out whether the quorums have changed. */
  private QuorumSystem decorated(QuorumSystem system) {
    return system == inner ? this : around(system);
  }
}
