package io.synod.testkit.simulator.replay;

import io.synod.api.replication.StateMachine;
import io.synod.testkit.oracle.Bytes;
import io.synod.typed.Inspection;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Compares and shows reactions. A correct machine may write a set or a map in any order. */
final class Judge {
  private static final int SHOWN = 300;

  private final Supplier<? extends StateMachine> machines;
  private final Function<StateMachine, byte[]> state;
  private final Optional<TypedText<?>> typed;

  enum Likeness { EQUAL, REORDERED, DIFFERENT }

  Judge(Supplier<? extends StateMachine> machines, Function<StateMachine, byte[]> state) {
    this.machines = machines;
    this.state = state;
    this.typed = Inspection.of(machines.get()).map(known -> new TypedText<>(known.types()));
  }

  Likeness compare(MachineCall call, Reaction one, Reaction other) {
    if (one.kind() != other.kind() || one.parts().size() != other.parts().size()) {
      return Likeness.DIFFERENT;
    }
    Likeness bytes = IntStream.range(0, one.parts().size())
        .mapToObj(i -> compareBytes(one.parts().get(i), other.parts().get(i)))
        .max(Comparator.naturalOrder()).orElseThrow();
    return bytes == Likeness.EQUAL ? bytes : switch (one.kind()) {
      case DONE, EXCEPTION -> Likeness.EQUAL;
      case REJECTION, HASH -> Likeness.DIFFERENT;
      case ANSWER -> bytes;
      case SNAPSHOT -> compareRestored(one.content(), other.content());
      case RESULT -> typed
          .map(text -> compareDecoded(text.result(call, one), text.result(call, other), bytes))
          .orElse(Likeness.DIFFERENT);
    };
  }

  private static Likeness compareDecoded(
      Optional<String> one, Optional<String> other, Likeness ofBytes) {
    if (one.isEmpty() || other.isEmpty()) {
      return ofBytes;
    }
    return one.equals(other) ? Likeness.REORDERED : Likeness.DIFFERENT;
  }

  private static Likeness compareBytes(byte[] one, byte[] other) {
    if (Arrays.equals(one, other)) {
      return Likeness.EQUAL;
    }
    return Arrays.equals(sorted(one), sorted(other)) ? Likeness.REORDERED : Likeness.DIFFERENT;
  }

  private static byte[] sorted(byte[] bytes) {
    byte[] copy = bytes.clone();
    Arrays.sort(copy);
    return copy;
  }

  /** The user's function for the state only has to give equal bytes within one JVM. */
  private Likeness compareRestored(byte[] one, byte[] other) {
    try {
      return compareBytes(restored(one), restored(other));
    } catch (IOException | RuntimeException unreadableHere) {
      return Likeness.DIFFERENT;
    }
  }

  private byte[] restored(byte[] snapshot) throws IOException {
    StateMachine machine = machines.get();
    machine.restore(new ByteArrayInputStream(snapshot));
    return state.apply(machine);
  }

  String show(MachineCall call) {
    return brief(typed.flatMap(text -> text.command(call)).orElse(Bytes.text(call.input())));
  }

  String show(MachineCall call, Reaction reaction) {
    String bytes = Bytes.text(reaction.content());
    String words = new String(reaction.content(), StandardCharsets.UTF_8);
    return brief(switch (reaction.kind()) {
      case DONE -> "accepts it";
      case RESULT -> "returns " + typed.flatMap(text -> text.result(call, reaction))
          .orElse(bytes + (reaction.events().isEmpty() ? ""
              : " with the events " + reaction.events().stream().map(Bytes::text).toList()));
      case REJECTION -> "rejects it: " + words;
      case ANSWER -> "answers " + bytes;
      case HASH -> "has a state with the hash " + bytes;
      case SNAPSHOT -> "has a state with the snapshot " + bytes;
      case EXCEPTION -> "throws " + words;
    });
  }

  private static String brief(String text) {
    return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
  }
}
