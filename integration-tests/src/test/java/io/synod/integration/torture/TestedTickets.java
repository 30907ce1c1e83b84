package io.synod.integration.torture;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.testkit.simulator.TestedMachine;
import io.synod.tools.load.MachineDelays;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/**
 * A state machine of a user, for {@code synod torture --machine}:
 * numbers tickets, as slowly as one with a database.
 */
public final class TestedTickets implements TestedMachine {
  private static final int APPLY_MILLIS = 5;
  private static final int STALL_MILLIS = 3_000;
  private static final int STALLS_EVERY = 1_000;

  private static final class Tickets implements StateMachine {
    private long last;

    private static void work(int millis) {
      new MachineDelays(millis, 0).at(0).run();
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      last += command.get();
      work(last % STALLS_EVERY == 0 ? STALL_MILLIS : APPLY_MILLIS);
      return ByteBuffer.allocate(Long.BYTES).putLong(last).array();
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return ByteBuffer.allocate(Long.BYTES).putLong(last).array();
    }

    @Override
    public SnapshotContent snapshot() {
      work(STALL_MILLIS);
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
