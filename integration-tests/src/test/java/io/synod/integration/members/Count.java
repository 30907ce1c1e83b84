package io.synod.integration.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts its commands, beginning with any number. */
final class Count implements StateMachine {
  final AtomicInteger applied = new AtomicInteger();
  private long count;

  Count(long count) {
    this.count = count;
  }

  static long at(Node node) {
    return ByteBuffer.wrap(NewNodes.read(node)).getLong();
  }

  static void add(Node node, int commands) {
    for (int i = 0; i < commands; i++) {
      assertThat(NewNodes.join(node.submit(new byte[1]))).isInstanceOf(Outcome.Applied.class);
    }
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    applied.incrementAndGet();
    count++;
    context.emit(query(command));
    return new byte[0];
  }

  @Override
  public byte[] query(ByteBuffer query) {
    return ByteBuffer.allocate(Long.BYTES).putLong(count).array();
  }

  @Override
  public SnapshotContent snapshot() {
    long now = count;
    return out -> new DataOutputStream(out).writeLong(now);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    count = new DataInputStream(snapshot).readLong();
  }
}
