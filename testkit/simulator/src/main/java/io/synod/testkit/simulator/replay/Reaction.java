package io.synod.testkit.simulator.replay;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.ContentHash;
import io.synod.testkit.simulator.machine.SnapshotBytes;
import io.synod.typed.Inspection;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** What a state machine has done at a {@link MachineCall}. A result is followed by its events. */
record Reaction(Kind kind, List<byte[]> parts) {
  enum Kind { DONE, RESULT, REJECTION, ANSWER, HASH, SNAPSHOT, EXCEPTION }

  private static Reaction of(Kind kind, byte[] content) {
    return new Reaction(kind, List.of(content.clone()));
  }

  private static Reaction of(Kind kind, String text) {
    return of(kind, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Replays these calls in this JVM. */
  static List<Reaction> to(List<MachineCall> calls, Supplier<? extends StateMachine> machines) {
    List<Reaction> all = new ArrayList<>();
    StateMachine machine = null;
    for (MachineCall call : calls) {
      try {
        machine = call.kind() == MachineCall.Kind.START ? machines.get() : machine;
        all.add(react(machine, call));
      } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
        all.add(of(Kind.EXCEPTION, e.toString()));
      }
    }
    return all;
  }

  private static Reaction react(StateMachine machine, MachineCall call) {
    ByteBuffer input = ByteBuffer.wrap(call.input().clone());
    return switch (call.kind()) {
      case START -> {
        if (input.hasRemaining()) {
          machine.acceptOrigin(call.input().clone());
        }
        yield of(Kind.DONE, "");
      }
      case NOTE -> {
        machine.applyNote(input);
        yield of(Kind.DONE, "");
      }
      case COMMAND -> apply(machine, call.when(), input);
      case QUERY -> of(Kind.ANSWER, machine.query(call.when(), input));
      case STATE -> machine.logicalState(call.when())
          .map(state -> SnapshotBytes.written(state.content()))
          .map(state -> of(Kind.HASH, ContentHash.newDigest().digest(state)))
          .orElseGet(
              () -> of(Kind.SNAPSHOT, Inspection.comparing(() -> SnapshotBytes.of(machine))));
    };
  }

  private static Reaction apply(StateMachine machine, MachineCall.When when, ByteBuffer command) {
    List<byte[]> parts = new ArrayList<>();
    try {
      parts.add(0, machine.apply(MachineCall.When.of(when, parts::add), command).clone());
      return new Reaction(Kind.RESULT, List.copyOf(parts));
    } catch (CommandRejectedException e) {
      return of(Kind.REJECTION, String.valueOf(e.getMessage()));
    } finally {
      machine.endOfBatch(when);
    }
  }

  byte[] content() {
    return parts.get(0);
  }

  List<byte[]> events() {
    return parts.subList(1, parts.size());
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeByte(kind.ordinal());
    out.writeInt(parts.size());
    for (byte[] part : parts) {
      out.writeInt(part.length);
      out.write(part);
    }
  }

  static Reaction readFrom(DataInputStream in) throws IOException {
    Kind kind = Kind.values()[in.readByte()];
    List<byte[]> parts = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      parts.add(in.readNBytes(in.readInt()));
    }
    return new Reaction(kind, parts);
  }
}
