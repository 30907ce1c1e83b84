package io.synod.testkit.simulator.replay;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.function.Consumer;

/** One call of a state machine, with its context. */
record MachineCall(Kind kind, byte[] input, When when) {
  enum Kind {
    /** Makes a new machine, and gives it the origin. */
    START, COMMAND, NOTE, QUERY, STATE
  }

  /** A copy of a context. */
  record When(InstanceId instance, int index, long timeMillis, long nowMillis, int logFormat,
      long tokenFloor, Consumer<byte[]> events) implements StateMachine.Context {
    static final When START = new When(InstanceId.NONE, 0, 0, 0, 1, 0, event -> {});

    static When of(StateMachine.Context given, Consumer<byte[]> events) {
      return new When(given.instance(), given.index(), given.timeMillis(), given.nowMillis(),
          given.logFormat(), given.tokenFloor(), events);
    }

    @Override
    public void emit(byte[] event) {
      events.accept(event.clone());
    }
  }

  /** The look at the state after this call. */
  MachineCall state() {
    return new MachineCall(Kind.STATE, new byte[0], when);
  }

  boolean isInLog() {
    return kind == Kind.COMMAND || kind == Kind.NOTE;
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeByte(kind.ordinal());
    out.writeInt(input.length);
    out.write(input);
    out.writeLong(when.instance().number());
    out.writeInt(when.index());
    out.writeLong(when.timeMillis());
    out.writeLong(when.nowMillis());
    out.writeInt(when.logFormat());
    out.writeLong(when.tokenFloor());
  }

  static MachineCall readFrom(DataInputStream in) throws IOException {
    return new MachineCall(Kind.values()[in.readByte()], in.readNBytes(in.readInt()),
        new When(InstanceId.of(in.readLong()), in.readInt(), in.readLong(), in.readLong(),
            in.readInt(), in.readLong(), event -> {}));
  }
}
