package io.synod.replication.apply;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Limits;
import io.synod.api.replication.StateMachine;

/** The context of a command of release a82f4a2, with its position and its events. */
record OldContext(Applier applier, Limits limits, int logFormat) implements StateMachine.Context {
  @Override
  public InstanceId instance() {
    return applier.instance();
  }

  @Override
  public long timeMillis() {
    return applier.timeMillis();
  }

  @Override
  public int index() {
    return applier.index();
  }

  @Override
  public void emit(byte[] event) {
    applier.emit(event);
  }
}
