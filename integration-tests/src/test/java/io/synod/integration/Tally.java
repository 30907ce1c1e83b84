package io.synod.integration;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Adds up the first bytes of its commands. Carelessly, it hands out the array that it keeps. */
final class Tally implements StateMachine {
  private final byte[] sum = {0};

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    sum[0] = (byte) (sum[0] + command.get());
    context.emit(sum);
    return sum;
  }

  @Override
  public byte[] query(ByteBuffer query) {
    return sum;
  }

  @Override
  public SnapshotContent snapshot() {
    byte now = sum[0];
    return out -> out.write(now);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    sum[0] = (byte) snapshot.read();
  }

  void clear() {
    sum[0] = 0;
  }
}
