package io.synod.broadcast;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import java.util.List;
import java.util.function.Consumer;

/** Has the sample value of each instance up to a last one, and reads one at a time. */
record FakeJournal(int last) implements JournaledLog {
  @Override
  public boolean has(InstanceId instance) {
    return instance.number() <= last;
  }

  @Override
  public long bytesFrom(InstanceId instance) {
    return last - instance.number();
  }

  @Override
  public void read(InstanceId from, InstanceId upTo, int maxBytes, Consumer<List<Value>> then) {
    then.accept(Samples.values((int) from.number()));
  }
}
