package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import io.synod.api.model.Release;

/** What a typed state machine writes into the log by itself. The first byte is the kind. */
sealed interface Note {
  byte OF_LEADER = 1;
  byte DOWNGRADE = 2;

  /** {@code number} is that of the last command that had taken effect at the leader. */
  record OfLeader(long number, Agreement agreement) implements Note {}

  /** A replica runs an earlier version than it has announced. */
  record Downgrade(String replica, int version) implements Note {}

  default byte[] encode() {
    Output out = new Output(256, -1);
    if (this instanceof OfLeader note) {
      out.writeByte(OF_LEADER);
      out.writeLong(note.number);
      note.agreement.writeTo(out);
    } else if (this instanceof Downgrade note) {
      out.writeByte(DOWNGRADE);
      out.writeString(note.replica);
      out.writeInt(note.version);
    }
    return out.toBytes();
  }

  static Note decode(byte[] bytes) {
    Input in = new Input(bytes);
    byte kind = in.readByte();
    return switch (kind) {
      case OF_LEADER -> new OfLeader(in.readLong(), Agreement.readFrom(in));
      case DOWNGRADE -> new Downgrade(in.readString(), in.readInt());
      default -> throw new IllegalArgumentException(
          Release.current().cannotRead("a note of the typed state", kind, DOWNGRADE));
    };
  }
}
