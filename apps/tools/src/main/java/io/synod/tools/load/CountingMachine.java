package io.synod.tools.load;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** The cheapest state machine that still depends on every command: it keeps a count and a sum. */
public final class CountingMachine implements StateMachine {
  private static final byte[] NOTHING = {};

  private final Runnable delay;
  private long count;
  private long sum;
  // Read by the benchmark's thread; written by the state machine's only.
  private volatile long commands;

  public CountingMachine() {
    this(() -> {});
  }

  /** Runs {@code delay} for each command. */
  public CountingMachine(Runnable delay) {
    this.delay = delay;
  }

  /** The number of applied commands. */
  public long commands() {
    return commands;
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    delay.run();
    sum = sum * 31 + command.remaining() + command.get(command.position());
    count++;
    commands = count;
    return NOTHING;
  }

  @Override
  public byte[] query(ByteBuffer query) {
    return ByteBuffer.allocate(Long.BYTES).putLong(commands).array();
  }

  @Override
  public SnapshotContent snapshot() {
    long countNow = count;
    long sumNow = sum;
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeLong(countNow);
      data.writeLong(sumNow);
      data.flush();
    };
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    DataInputStream data = new DataInputStream(snapshot);
    count = data.readLong();
    sum = data.readLong();
    commands = count;
  }
}
