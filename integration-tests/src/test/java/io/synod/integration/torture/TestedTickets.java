package io.synod.integration.torture;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.testkit.simulator.TestedMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/** A state machine of a user, for {@code synod torture --machine}: numbers tickets. */
public final class TestedTickets implements TestedMachine {
  private static final class Tickets implements StateMachine {
    private long last;

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      last += command.get();
      return ByteBuffer.allocate(Long.BYTES).putLong(last).array();
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return ByteBuffer.allocate(Long.BYTES).putLong(last).array();
    }

    @Override
    public SnapshotContent snapshot() {
      long asOfNow = last;
      return out -> new DataOutputStream(out).writeLong(asOfNow);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      last = new DataInputStream(snapshot).readLong();
    }
  }

  @Override
  public StateMachine create() {
    return new Tickets();
  }

  @Override
  public byte[] command(RandomGenerator random) {
    return new byte[] {(byte) random.nextInt(1, 100)};
  }

  @Override
  public byte[] query(RandomGenerator random) {
    return new byte[0];
  }
}
