package io.synod.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.StateMachine;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The typed state of {@link Program#APPLICATION}. */
public record Notes(Map<String, String> texts) {
  public static final Types<Notes> TYPES =
      Types.of(1, Notes.class).add(2, Put.class).add(3, All.class).add(4, Bug.class);

  /** Returns its fencing token. */
  public record Put(String key, String text) implements Command<Notes, Long> {
    @Override
    public Long apply(Notes notes, Context context) {
      notes.texts.put(key, text);
      return context.number();
    }
  }

  /** Returns all texts by their keys. */
  public record All() implements Query<Notes, Map<String, String>> {
    @Override
    public Map<String, String> answer(Notes notes, Context context) {
      return notes.texts;
    }
  }

  /** Damages the state, and then stops each replica. */
  record Bug() implements Command<Notes, Long> {
    private static final Pattern ADVICE = Pattern.compile("(synod.replication.skip) = (\\S+)");

    @Override
    public Long apply(Notes notes, Context context) {
      notes.texts.clear();
      throw new IllegalStateException("a bug of the application");
    }

    /** Waits until that text names the setting that skips this command. */
    static Map<String, String> awaitAdvice(Supplier<String> text) {
      Matcher advice = ADVICE.matcher("");
      Waiting.eventuallyInParallel(() -> {
        String now = text.get();
        assertThat(advice.reset(now).find()).as(now).isTrue();
      });
      return Map.of(advice.group(1), advice.group(2));
    }
  }

  /** For {@code --machine}. */
  public static final class Machines implements Supplier<StateMachine> {
    @Override
    public StateMachine get() {
      return new TypedStateMachine<>(TYPES, new Notes(Map.of()));
    }
  }
}
