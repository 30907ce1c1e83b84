package io.synod.runtime.node.monitor;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/** The state machine of a node that is observed. */
public record MeasuredMachine(StateMachine machine, Measurements measurements)
    implements StateMachine {
  @Override
  public byte[] apply(Context context, ByteBuffer command) throws CommandRejectedException {
    measurements.applying(context.instance());
    return machine.apply(context, command);
  }

  @Override
  public void endOfBatch(Context context) {
    machine.endOfBatch(context);
  }

  @Override
  public boolean isForMembers(byte[] command) {
    return machine.isForMembers(command);
  }

  @Override
  public byte[] admit(byte[] command) {
    return machine.admit(command);
  }

  @Override
  public Optional<byte[]> note(Cluster cluster) {
    return machine.note(cluster);
  }

  @Override
  public void applyNote(ByteBuffer note) {
    machine.applyNote(note);
  }

  @Override
  public byte[] query(ByteBuffer query) {
    return machine.query(query);
  }

  @Override
  public byte[] query(Context context, ByteBuffer query) {
    return machine.query(context, query);
  }

  @Override
  public OptionalLong nextDeadlineMillis(long timeMillis) {
    return machine.nextDeadlineMillis(timeMillis);
  }

  @Override
  public SnapshotContent snapshot() {
    SnapshotContent content = machine.snapshot();
    return content == null ? null : new SnapshotContent() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        Progress progress = new Progress(out, measurements);
        content.writeTo(progress);
        progress.tell(true);
      }

      @Override
      public void release() {
        content.release();
      }
    };
  }

  @Override
  public Optional<LogicalState> logicalState(Context context) {
    return machine.logicalState(context);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    machine.restore(snapshot);
  }

  /** Reports after each megabyte. */
  private static final class Progress extends FilterOutputStream {
    private static final long STEP = 1 << 20;

    private final Measurements measurements;
    private long written;
    private long reported;

    Progress(OutputStream out, Measurements measurements) {
      super(out);
      this.measurements = measurements;
    }

    @Override
    public void write(int b) throws IOException {
      out.write(b);
      count(1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      out.write(bytes, from, length);
      count(length);
    }

    private void count(int more) {
      written += more;
      if (written - reported >= STEP) {
        tell(false);
      }
    }

    void tell(boolean done) {
      reported = written;
      long bytes = written;
      measurements.tell(observer -> observer.snapshot(bytes, done));
    }
  }
}
