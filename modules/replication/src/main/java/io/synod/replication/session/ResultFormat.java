package io.synod.replication.session;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** Reads and writes the answers in a snapshot. */
final class ResultFormat {
  private static final byte APPLIED = 0;
  private static final byte DROPPED = 1;
  private static final byte REJECTED = 2;
  private static final byte SKIPPED = 3;
  private static final byte TOO_LARGE = 4;

  private ResultFormat() {}

  static void write(DataOutputStream out, Outcome answer) throws IOException {
    if (answer instanceof Outcome.Applied applied) {
      out.writeByte(APPLIED);
      out.writeLong(applied.instance().number());
      out.writeInt(applied.result().length);
      out.write(applied.result());
    } else if (answer instanceof Outcome.ResultDropped dropped) {
      out.writeByte(DROPPED);
      out.writeLong(dropped.instance().number());
      out.writeUTF(dropped.detail());
    } else if (answer instanceof Outcome.Rejected rejected) {
      out.writeByte(switch (rejected.reason()) {
        case SKIPPED -> SKIPPED;
        case TOO_LARGE -> TOO_LARGE;
        default -> REJECTED;
      });
      out.writeUTF(rejected.detail());
    } else {
      throw new IllegalArgumentException("not an answer of the log: " + answer);
    }
  }

  static Outcome read(DataInputStream in) throws IOException {
    byte kind = in.readByte();
    return switch (kind) {
      case APPLIED -> new Outcome.Applied(InstanceId.of(in.readLong()), result(in));
      case DROPPED -> new Outcome.ResultDropped(InstanceId.of(in.readLong()), in.readUTF());
      case REJECTED -> new Outcome.Rejected(Reason.STATE_MACHINE, in.readUTF());
      case SKIPPED -> new Outcome.Rejected(Reason.SKIPPED, in.readUTF());
      case TOO_LARGE -> new Outcome.Rejected(Reason.TOO_LARGE, in.readUTF());
      default -> throw new IOException("the snapshot has an answer of kind " + kind);
    };
  }

  private static byte[] result(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > Limits.MAX_RESULT_BYTES) {
      throw new IOException("the snapshot has a result of " + length + " bytes");
    }
    byte[] result = in.readNBytes(length);
    if (result.length < length) {
      throw new IOException("the snapshot ends in a result");
    }
    return result;
  }
}
