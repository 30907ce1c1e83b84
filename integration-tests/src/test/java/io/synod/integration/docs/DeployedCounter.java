package io.synod.integration.docs;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.client.SynodClient;
import io.synod.runtime.Synod;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** An application as docs/installation.md wants it, and a client that writes to it. */
final class DeployedCounter implements StateMachine {
  private long count;

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    count++;
    return query(command);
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

  /** {@code node FILE}, or {@code client KEYS}. */
  public static void main(String[] arguments) throws Exception {
    if (arguments[0].equals("client")) {
      write(Path.of(arguments[1]));
      return;
    }
    Node node = Synod.node().configuration(Path.of(arguments[1]))
        .stateMachine(new DeployedCounter()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    node.stopped().toCompletableFuture().join();
  }

  /** Adds each count to a file, and ends at the first outcome that is not the next count. */
  private static void write(Path keys) throws Exception {
    try (SynodClient client = SynodClient.builder("orders").keys(keys)
        .node("host1:7371").node("host2:7371").node("host3:7371").build()) {
      for (long next = 1; next > 0; next++) {
        Outcome outcome = client.submit(new byte[1]).toCompletableFuture().join();
        if (!(outcome instanceof Outcome.Applied applied)
            || ByteBuffer.wrap(applied.result()).getLong() != next) {
          throw new IllegalStateException("write " + next + " has failed: " + outcome);
        }
        Files.writeString(Path.of("writes"), next + "\n", StandardOpenOption.APPEND);
      }
    }
  }
}
