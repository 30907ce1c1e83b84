package io.synod.api.register;

import io.synod.api.event.RegisterEvent;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Forwards all calls to another register, also those that later releases add.
 * A decorator extends it and overrides some of them.
 */
public abstract class ForwardingRegister implements RoundBasedRegister {
  /** Receives the calls. */
  protected final RoundBasedRegister inner;

  /** Forwards to {@code inner}. */
  protected ForwardingRegister(RoundBasedRegister inner) {
    this.inner = Objects.requireNonNull(inner, "inner");
  }

  @Override
  public void onEvent(Consumer<RegisterEvent> receiver) {
    inner.onEvent(receiver);
  }

  @Override
  public void read(Ballot ballot, Era era, Configuration configuration, InstanceId first) {
    inner.read(ballot, era, configuration, first);
  }

  @Override
  public void readConfiguration(Configuration configuration) {
    inner.readConfiguration(configuration);
  }

  @Override
  public void startBallot(Phase1c phase1c, boolean opens, boolean byWriteQuorum) {
    inner.startBallot(phase1c, opens, byWriteQuorum);
  }

  @Override
  public void write(InstanceId instance, Value value) {
    inner.write(instance, value);
  }

  @Override
  public void decided(InstanceId upTo) {
    inner.decided(upTo);
  }

  @Override
  public void confirm(long request) {
    inner.confirm(request);
  }

  @Override
  public void storeLost(NodeId id, Incarnation lost) {
    inner.storeLost(id, lost);
  }

  @Override
  public void onReply(NodeId from, Reply reply) {
    inner.onReply(from, reply);
  }

  @Override
  public boolean flush() {
    return inner.flush();
  }

  @Override
  public void stop() {
    inner.stop();
  }

  @Override
  public boolean holdsLease() {
    return inner.holdsLease();
  }

  @Override
  public boolean isHandedOverTo(Configuration next) {
    return inner.isHandedOverTo(next);
  }

  @Override
  public Set<NodeId> silentAcceptors() {
    return inner.silentAcceptors();
  }

  @Override
  public void onSuspected(Set<NodeId> peers) {
    inner.onSuspected(peers);
  }

  @Override
  public boolean isHeldUp() {
    return inner.isHeldUp();
  }

  @Override
  public long room() {
    return inner.room();
  }
}
