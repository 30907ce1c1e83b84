package io.synod.testkit.simulator.replay;

import io.synod.api.log.AppliedCommand;
import io.synod.api.log.Position;
import io.synod.api.replication.Outcome;
import io.synod.typed.Command;
import io.synod.typed.TypedClient;
import io.synod.typed.Types;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Shows typed commands and their effects as texts, in which sets and maps are sorted. */
record TypedText<S>(Types<S> types) {
  /** Empty for a command of Synod itself, and for one that is malformed. */
  Optional<String> command(MachineCall call) {
    return with(call, TypedText::text);
  }

  Optional<String> result(MachineCall call, Reaction reaction) {
    return with(call, command -> text(decode(command, call, reaction.content()))
        + (reaction.events().isEmpty() ? ""
            : " with the events " + text(types.events(applied(call, reaction.events())))));
  }

  private Optional<String> with(MachineCall call, Function<Command<?, ?>, String> text) {
    try {
      return types.command(applied(call, List.of())).map(text);
    } catch (RuntimeException unreadable) {
      return Optional.empty();
    }
  }

  private static AppliedCommand applied(MachineCall call, List<byte[]> events) {
    return new AppliedCommand(Position.START, 0, call.input(), events);
  }

  @SuppressWarnings("unchecked") // the types have checked that the command is for their state
  private Object decode(Command<?, ?> command, MachineCall call, byte[] result) {
    Outcome outcome = new Outcome.Applied(call.when().instance(), result);
    return new TypedClient<>(types, any -> CompletableFuture.completedFuture(outcome),
        (mode, index, query) -> CompletableFuture.failedFuture(new IllegalStateException()))
        .submit((Command<S, ?>) command);
  }

  private static String text(Object value) {
    if (value instanceof Map<?, ?> map) {
      return text(map.entrySet());
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return text(entry.getKey()) + "=" + text(entry.getValue());
    } else if (value instanceof Collection<?> all) {
      Stream<String> texts = all.stream().map(TypedText::text);
      return (all instanceof Set<?> ? texts.sorted() : texts).toList().toString();
    } else if (value instanceof Optional<?> optional) {
      return optional.map(TypedText::text).toString();
    } else if (value instanceof Record) {
      return value.getClass().getSimpleName() + Substitute.fieldsOf(value.getClass()).stream()
          .map(field -> field.getName() + "=" + text(read(field, value))).toList();
    } else if (value instanceof byte[] bytes) {
      return HexFormat.of().formatHex(bytes);
    }
    return String.valueOf(value)
        .replace("@" + Integer.toHexString(System.identityHashCode(value)), "");
  }

  private static Object read(Field field, Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
