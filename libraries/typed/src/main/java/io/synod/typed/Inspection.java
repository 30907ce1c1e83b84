package io.synod.typed;

import io.synod.api.replication.StateMachine;
import io.synod.typed.codec.AllowedValues;
import io.synod.typed.codec.Codec;
import io.synod.typed.commit.Part;
import java.util.Optional;
import java.util.function.Supplier;

/** What the simulator needs to know about a typed state machine. For the thread of that machine. */
public record Inspection<S>(TypedStateMachine<S> machine) {
  private static final ThreadLocal<Boolean> COMPARING = new ThreadLocal<>();

  /** Empty for any other kind of state machine. */
  public static Optional<Inspection<?>> of(StateMachine machine) {
    return machine instanceof TypedStateMachine<?> typed
        ? Optional.of(new Inspection<>(typed)) : Optional.empty();
  }

  /**
   * Runs code that compares states by their snapshots. Those of format 4 also show which equal
   * values are one object, which a restore can change. So meanwhile this thread gets format 3.
   */
  public static <T> T comparing(Supplier<T> code) {
    COMPARING.set(true);
    try {
      return code.get();
    } finally {
      COMPARING.remove();
    }
  }

  static boolean isComparing() {
    return COMPARING.get() != null;
  }

  public Types<S> types() {
    return machine.types();
  }

  public S state() {
    return machine.state();
  }

  public int activeVersion() {
    return machine.now().version();
  }

  /** The version of its release. */
  public int latestVersion() {
    return types().version();
  }

  /** Whether it refuses this command or query until a later version is active. */
  public boolean isTooNew(byte[] request) {
    return Codec.version(request) > activeVersion();
  }

  /** The version that a command or query needs; 1 if no version would accept these bytes. */
  public int versionOf(byte[] request) {
    try {
      Object decoded = types().decode(Object.class, request, Integer.MAX_VALUE);
      return Codec.version(types().encode(decoded));
    } catch (IllegalArgumentException e) {
      return 1;
    }
  }

  /**
   * The answer to a query, or the value that a part would prepare, whatever is locked.
   *
   * @param asker has the records of the question and of the answer, perhaps of another release
   */
  @SuppressWarnings("unchecked") // the codec has checked the state, and uses the declared result
  public <R> R ask(Types<?> asker, Object question, long timeMillis) {
    Object own = types().decode(Object.class, asker.encode(question), latestVersion());
    Context context = machine.now().context(timeMillis);
    Object value = own instanceof Part<?, ?> ? ((Part<S, ?>) own).prepare(state(), context)
        : ((Query<S, ?>) own).answer(state(), context);
    byte[] bytes = types().use(
        codec -> codec.encodeResult(own, value, latestVersion(), AllowedValues.FULL));
    return (R) asker.use(codec -> codec.decodeResult(question, bytes));
  }

  /** Whether its release can decode that question. */
  public boolean knows(Types<?> asker, Object question) {
    byte[] bytes = asker.encode(question);
    return Codec.version(bytes) <= latestVersion() && types().typeOf(bytes) != null;
  }
}
