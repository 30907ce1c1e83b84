package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.typed.CommandFailedException.Effect;
import io.synod.typed.codec.Internals;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TypedStateMachineTest {
  record State(Map<String, Everything> values, Deque<Shape> shapes) {}

  interface Shape {}

  record Square(int side) implements Shape {}

  record Nested(Optional<Nested> inner) implements Shape {}

  record Everything(
      boolean flag, byte small, short two, char letter, int number, long big, float real,
      double exact, String text, BigDecimal money, Instant when, Duration length, UUID id,
      Optional<Long> maybe, List<Integer> numbers, Set<String> names, Map<Long, Square> squares) {}

  record Put(String key, Everything value) implements Command<State, Optional<Everything>> {
    @Override
    public Optional<Everything> apply(State state, Context context) {
      return Optional.ofNullable(state.values.put(key, value));
    }
  }

  record Add(Shape shape) implements Command<State, Long> {
    @Override
    public Long apply(State state, Context context) {
      state.shapes.add(shape);
      return context.number();
    }
  }

  record Fail(String how) implements Command<State, List<String>> {
    @Override
    public List<String> apply(State state, Context context) {
      if (how.equals("reject")) {
        throw new CommandRejectedException("as requested");
      }
      return how.equals("null") ? null : Arrays.asList("a", null);
    }
  }

  record Last() implements Query<State, Shape> {
    @Override
    public Shape answer(State state, Context context) {
      return state.shapes.getLast();
    }
  }

  private static final Types<State> TYPES = Types.of(1, State.class).add(2, Everything.class)
      .add(3, Square.class).add(4, Nested.class).add(5, Put.class).add(6, Add.class)
      .add(7, Fail.class).add(8, Last.class);

  private final Replica<State> replica = replica();

  private static Replica<State> replica() {
    return new Replica<>(TYPES, new State(Map.of(), new ArrayDeque<>()));
  }

  private static Everything everything(int n) {
    return new Everything(true, (byte) -n, (short) n, 'ü', -n, Long.MIN_VALUE, 0.5f, Math.PI,
        "text \uD83D\uDE00", new BigDecimal("-12.340"), Instant.ofEpochSecond(-5, 7),
        Duration.ofNanos(-1), new UUID(n, -1), Optional.of(3L), List.of(1, 2), Set.of("x"),
        Map.of(4L, new Square(n)));
  }

  @Test
  void commandsReturnValuesOfEveryType() {
    assertThat(replica.client().submit(new Put("a", everything(1)))).isEmpty();
    assertThat(replica.client().submit(new Put("a", everything(2)))).contains(everything(1));
  }

  @Test
  void aSnapshotContainsTheWholeState() throws IOException {
    replica.client().submit(new Put("a", everything(1)));
    replica.client().submit(new Add(new Square(2)));
    Replica<State> other = replica();

    other.restore(replica.snapshot());

    assertThat(other.client().submit(new Put("a", everything(2)))).contains(everything(1));
    assertThat(other.client().query(new Last())).isEqualTo(new Square(2));
    assertThat(other.client().submit(new Add(new Square(3)))).as("number").isEqualTo(4);
  }

  /** In a snapshot, the records of a command are inside those of the state. */
  @Test
  void aSnapshotCanContainEveryCommand() throws IOException {
    Nested deep = new Nested(Optional.empty());
    int applied = 0;
    for (int i = 0; i < 200; i++) {
      try {
        replica.client().submit(new Add(deep));
        applied++;
      } catch (RuntimeException e) {
        assertThat(e).hasMessageContaining("depth");
      }
      deep = new Nested(Optional.of(deep));
    }
    Replica<State> other = replica();
    other.restore(replica.snapshot());
    assertThat(applied).isGreaterThan(50);
    assertThat(other.client().query(new Last())).isEqualTo(replica.client().query(new Last()));
  }

  @Test
  void theExceptionSaysWhetherACommandTookEffect() {
    assertThatThrownBy(() -> replica.client().submit(new Fail("reject")))
        .isInstanceOfSatisfying(CommandFailedException.class, e -> {
          assertThat(e.effect()).isEqualTo(Effect.NONE);
          assertThat(e.reason()).contains(Reason.STATE_MACHINE);
          assertThat(e).hasMessage("as requested");
        });
    assertThat(replica.client().submit(new Fail("null"))).isNull();
    assertThatThrownBy(() -> replica.client().submit(new Fail("null in a list")))
        .isInstanceOfSatisfying(CommandFailedException.class,
            e -> assertThat(e.effect()).isEqualTo(Effect.APPLIED));
  }

  @Test
  void aRejectedCommandChangesNothing() throws IOException {
    byte[] before = replica.snapshot();

    assertThatThrownBy(() -> replica.client().submit(new Fail("reject"))).isNotNull();
    replica.apply(new byte[] {0, 1, 77});

    assertThat(replica.snapshot()).isEqualTo(before);
  }

  @Test
  void commandsThatCannotBeEncodedFailAtTheSender() {
    Nested deep = new Nested(Optional.empty());
    for (int i = 0; i < 200; i++) {
      deep = new Nested(Optional.of(deep));
    }
    Add tooDeep = new Add(deep);

    assertThatThrownBy(() -> replica.client().submit(new Add(null)))
        .hasMessageContaining("Add.shape is null");
    assertThatThrownBy(() -> replica.client().submit(new Other()))
        .hasMessageContaining("Other has no number");
    assertThatThrownBy(() -> replica.client().submit(tooDeep)).hasMessageContaining("depth");
  }

  record Other() implements Command<State, Long> {
    @Override
    public Long apply(State state, Context context) {
      return 1L;
    }
  }

  record Unordered(HashMap<String, String> map) {}

  record Unknown(Thread thread) {}

  record Late(@Since(2) Instant when) {}

  record Elsewhere() implements Command<Square, Long> {
    @Override
    public Long apply(Square state, Context context) {
      return 1L;
    }
  }

  record OtherResult() implements Query<State, Elsewhere> {
    @Override
    public Elsewhere answer(State state, Context context) {
      return null;
    }
  }

  @Test
  void typesThatCannotWorkAreRefusedAtTheStart() {
    SortedMap<Class<?>, String> reasons = new TreeMap<>(
        java.util.Comparator.comparing(Class::getSimpleName));
    reasons.put(Unordered.class, "Unordered.map: HashMap has no order");
    reasons.put(Unknown.class, "Unknown.thread: java.lang.Thread has no number");
    reasons.put(Late.class, "make it an Optional");
    reasons.put(Elsewhere.class, "needs the state");
    reasons.put(OtherResult.class, "the result of OtherResult: ");
    reasons.forEach((type, reason) ->
        assertThatThrownBy(() -> Internals.newCodec(TYPES.add(99, type)))
            .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(reason));
    assertThatThrownBy(() -> TYPES.add(3, Late.class)).hasMessageContaining("number 3");
  }

  @Test
  void aLaterEncodingStopsAReplicaInASnapshotButNotInACommand() {
    byte[] later = {0, 0, 5, 1, 1};
    assertThat(replica.apply(later)).isInstanceOf(Outcome.Rejected.class);
    assertThatThrownBy(() -> replica.restore(later)).isInstanceOf(IOException.class)
        .hasMessageContaining("format version 5, but this release reads version 4");
  }
}
