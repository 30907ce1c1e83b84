package io.synod.api.consensus;

import io.synod.api.event.ConsensusEvent;
import io.synod.api.event.RegisterEvent;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Forwards all calls to another consensus, also those that later releases add.
 * A decorator extends it and overrides some of them.
 */
public abstract class ForwardingConsensus implements RoundBasedConsensus {
  /** Receives the calls. */
  protected final RoundBasedConsensus inner;

  /** Forwards to {@code inner}. */
  protected ForwardingConsensus(RoundBasedConsensus inner) {
    this.inner = Objects.requireNonNull(inner, "inner");
  }

  @Override
  public void onEvent(Consumer<ConsensusEvent> receiver) {
    inner.onEvent(receiver);
  }

  @Override
  public void handle(RegisterEvent event) {
    inner.handle(event);
  }

  @Override
  public void resume() {
    inner.resume();
  }

  @Override
  public void lead(InstanceId undecided) {
    inner.lead(undecided);
  }

  @Override
  public void resign() {
    inner.resign();
  }

  @Override
  public Status status() {
    return inner.status();
  }

  @Override
  public void propose(Value value) {
    inner.propose(value);
  }

  @Override
  public int inFlight() {
    return inner.inFlight();
  }

  @Override
  public long inFlightBytes() {
    return inner.inFlightBytes();
  }

  @Override
  public boolean flush() {
    return inner.flush();
  }

  @Override
  public Optional<Ballot> ballot() {
    return inner.ballot();
  }

  @Override
  public void onBallotSeen(Ballot seen) {
    inner.onBallotSeen(seen);
  }

  @Override
  public void onDecided(InstanceId upTo) {
    inner.onDecided(upTo);
  }

  @Override
  public long confirm() {
    return inner.confirm();
  }

  @Override
  public void reconfigureThroughMaster(Reconfigure change) {
    inner.reconfigureThroughMaster(change);
  }

  @Override
  public Era era() {
    return inner.era();
  }

  @Override
  public boolean holdsLease() {
    return inner.holdsLease();
  }

  @Override
  public boolean mayReplacePendingEra(Configuration next) {
    return inner.mayReplacePendingEra(next);
  }

  @Override
  public boolean mayReadAgain() {
    return inner.mayReadAgain();
  }
}
