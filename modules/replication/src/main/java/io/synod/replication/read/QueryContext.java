package io.synod.replication.read;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Limits;
import io.synod.api.replication.StateMachine;
import io.synod.replication.apply.Applier;

/** The context of a query: the state that is applied here, and the time. Machine's thread only. */
public record QueryContext(Applier applier, long askedMillis) implements StateMachine.Context {
  @Override
  public InstanceId instance() {
    return applier.applied();
  }

  @Override
  public long timeMillis() {
    return applier.timeMillis();
  }

  @Override
  public long nowMillis() {
    return Math.max(askedMillis, timeMillis());
  }

  @Override
  public Limits limits() {
    return applier.limits();
  }

  @Override
  public int logFormat() {
    return applier.logFormat();
  }

  @Override
  public long tokenFloor() {
    return applier.tokenFloor();
  }
}
