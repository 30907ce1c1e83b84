package io.synod.tools.torture.machine;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.testkit.decorator.ForwardingDiskMachine;
import io.synod.testkit.decorator.ForwardingMachine;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Passes everything on to a state machine, and writes each command and its result to a file. */
public final class MachineTrace extends ForwardingMachine {
  public static final String SUFFIX = ".trace";
  private static final byte[] NOTHING = {};

  private final DataOutputStream file;

  /**
   * What a replica has applied.
   *
   * @param rejected whether the machine has rejected the command; then there is no result
   */
  public record Applied(InstanceId instance, int index, long timeMillis, int logFormat,
      boolean rejected, byte[] command, byte[] result) implements Context {
    /** Applies the same command to this machine. */
    public Applied repeat(StateMachine machine) {
      byte[] own = null;
      boolean refused = false;
      try {
        own = machine.apply(this, ByteBuffer.wrap(command).asReadOnlyBuffer());
      } catch (CommandRejectedException e) {
        refused = true;
      }
      machine.endOfBatch(this);
      return new Applied(
          instance, index, timeMillis, logFormat, refused, command, own == null ? NOTHING : own);
    }

    @Override
    public String toString() {
      return HexFormat.of().formatHex(command)
          + (rejected ? " (rejected)" : " (result " + HexFormat.of().formatHex(result) + ")");
    }

    public boolean isSame(Applied other) {
      return rejected == other.rejected && Arrays.equals(command, other.command)
          && Arrays.equals(result, other.result);
    }
  }

  /** Traces the machine. The result works in a directory if the machine does. */
  static StateMachine of(StateMachine machine, Path file) throws IOException {
    MachineTrace trace = new MachineTrace(machine, file);
    return !(machine instanceof DiskStateMachine onDisk) ? trace
        : new ForwardingDiskMachine(onDisk) {
          @Override
          public byte[] apply(Context context, ByteBuffer command) {
            return trace.apply(context, command);
          }
        };
  }

  MachineTrace(StateMachine machine, Path file) throws IOException {
    super(machine);
    this.file = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    byte[] copy = new byte[command.remaining()];
    command.duplicate().get(copy);
    try {
      byte[] result = inner.apply(context, command);
      write(context, false, copy, result == null ? NOTHING : result);
      return result;
    } catch (CommandRejectedException e) {
      write(context, true, copy, NOTHING);
      throw e;
    }
  }

  private void write(Context context, boolean rejected, byte[] command, byte[] result) {
    try {
      file.writeLong(context.instance().number());
      file.writeInt(context.index());
      file.writeLong(context.timeMillis());
      file.writeInt(context.logFormat());
      file.writeBoolean(rejected);
      file.writeInt(command.length);
      file.write(command);
      file.writeInt(result.length);
      file.write(result);
      file.flush(); // the process can be killed at any time
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads a file. The process may have ended in the middle of the last command. */
  public static List<Applied> read(Path file) throws IOException {
    List<Applied> all = new ArrayList<>();
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      while (true) {
        all.add(new Applied(InstanceId.of(in.readLong()), in.readInt(), in.readLong(), in.readInt(),
            in.readBoolean(), bytes(in), bytes(in)));
      }
    } catch (EOFException e) {
      return all;
    }
  }

  private static byte[] bytes(DataInputStream in) throws IOException {
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return bytes;
  }
}
