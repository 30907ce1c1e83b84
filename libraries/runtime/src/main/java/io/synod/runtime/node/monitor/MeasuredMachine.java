package io.synod.runtime.node.monitor;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** The state machine of a node that is observed. */
public final class MeasuredMachine extends ForwardingStateMachine {
  private final StateMachine machine;
  private final Measurements measurements;

  public MeasuredMachine(StateMachine machine, Measurements measurements) {
    this.machine = machine;
    this.measurements = measurements;
  }

  @Override
  protected StateMachine inner() {
    return machine;
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) throws CommandRejectedException {
    measurements.applying(context.instance());
    return machine.apply(context, command);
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
