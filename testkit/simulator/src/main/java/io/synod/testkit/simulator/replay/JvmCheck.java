package io.synod.testkit.simulator.replay;

import io.synod.api.replication.StateMachine;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Checks that a state machine does the same with a log in every JVM.
 *
 * <p>Two JVMs with many other traits replay the logs. If one reacts differently, that may only mean
 * that it lacks something that the test has set up. So the machine is blamed only after an
 * experiment: two JVMs without traits agree, and one with a trait does not.
 */
public final class JvmCheck {
  private static final Set<Trait> PLAIN = Set.of();
  private static final List<Set<Trait>> STRANGERS = List.of(
      Set.of(Trait.REVERSED_SETS, Trait.FALLING_HASHES, Trait.LOCALE, Trait.EAST, Trait.CHARSET),
      Set.of(Trait.ROTATED_SETS, Trait.WEST));
  /** Only the identity hashes of this JVM cannot be imitated, so a plain JVM may differ in them. */
  private static final Set<Trait> WITH_HASHES =
      Set.of(Trait.REVERSED_SETS, Trait.FALLING_HASHES, Trait.SCATTERED_HASHES);

  private final Supplier<? extends StateMachine> machines;
  private final Judge judge;

  /** What the user is told. */
  public record Finding(Kind kind, String message) {}

  /** How serious a finding is. */
  public enum Kind { VIOLATED, NOT_CHECKED, DOUBTFUL }

  /** {@code state} gives the bytes by which states are compared within this JVM. */
  public JvmCheck(Supplier<? extends StateMachine> machines, Function<StateMachine, byte[]> state) {
    this.machines = machines;
    this.judge = new Judge(machines, state);
  }

  /** Empty if all JVMs agree. */
  public Optional<Finding> run(RecordedLogs logs) {
    try {
      List<Script> scripts =
          logs.all().stream().map(log -> Script.of(machines, judge, log)).toList();
      Optional<Finding> local =
          scripts.stream().flatMap(script -> repeatHere(script).stream()).findFirst();
      return local.isPresent() ? local : repeatIn(new OtherJvms(machines), scripts);
    } catch (IOException | RuntimeException | LinkageError e) {
      return Optional.of(notChecked(e instanceof IOException ? e.getMessage() : e.toString()));
    }
  }

  /** Finds events that differ, also for a machine that no other JVM can make. */
  private Optional<Finding> repeatHere(Script script) {
    List<Reaction> again = Reaction.to(script.calls(), machines);
    return script.difference(script.here(), again).stream()
        .mapToObj(at -> violated(script, at, script.here(), again, "a clock, random numbers, static"
            + " state or the hash of an object, because two instances in one JVM differ"))
        .findFirst();
  }

  private Optional<Finding> repeatIn(OtherJvms jvms, List<Script> scripts) throws IOException {
    List<List<Reaction>> all = jvms.replay(
        scripts.stream().flatMap(script -> script.calls().stream()).toList(), STRANGERS);
    Optional<Finding> doubt = Optional.empty();
    int from = 0;
    for (Script script : scripts) {
      for (int jvm = 0; jvm < all.size(); jvm++) {
        List<Reaction> there = all.get(jvm).subList(from, from + script.calls().size());
        if (script.difference(script.here(), there).isPresent()) {
          return Optional.of(narrow(jvms, script, STRANGERS.get(jvm), there));
        }
        doubt = doubt.or(() -> script.first(Judge.Likeness.REORDERED, script.here(), there).stream()
            .mapToObj(at -> doubtful(script, at, there)).findFirst());
      }
      from += script.calls().size();
    }
    return doubt;
  }

  private Finding narrow(OtherJvms jvms, Script script, Set<Trait> traits, List<Reaction> there)
      throws IOException {
    int at = script.difference(script.here(), there).orElseThrow();
    Optional<Script> closer = script.closerLookBefore(at);
    if (closer.isPresent()) {
      List<Reaction> again = jvms.replay(closer.get().calls(), List.of(traits)).get(0);
      if (closer.get().difference(closer.get().here(), again).isPresent()) {
        return narrow(jvms, closer.get(), traits, again);
      }
    }
    return experiment(jvms, script, at, traits, there);
  }

  private Finding experiment(OtherJvms jvms, Script script, int at, Set<Trait> traits,
      List<Reaction> there) throws IOException {
    String seen = "at " + script.place(at) + ", it " + script.show(script.here(), at)
        + " here, but in another JVM it " + script.show(there, at);
    List<List<Reaction>> twins = jvms.replay(script.calls(), List.of(PLAIN, PLAIN));
    List<Reaction> plain = twins.get(0);
    if (script.difference(plain, twins.get(1)).isPresent()) {
      return notChecked(seen + ". It uses a value that is new in each JVM, such as a constant from"
          + " a clock or a random number. Unless only your test does this, replicas will differ");
    }
    int faithful = script.difference(script.here(), plain).orElse(script.calls().size());
    for (Trait trait : EnumSet.copyOf(at < faithful ? traits : WITH_HASHES)) {
      List<Reaction> varied = jvms.replay(script.calls(), List.of(Set.of(trait))).get(0);
      OptionalInt first = script.difference(plain, varied);
      if (first.isPresent() && first.getAsInt() <= faithful) {
        return violated(script, first.getAsInt(), plain, varied, trait.cause());
      }
    }
    return at < faithful ? violated(script, at, plain, there,
        "the order of Set.of or Map.of, identity hashes, or the default locale, zone or charset")
        : notChecked(seen);
  }

  private static Finding violated(
      Script script, int at, List<Reaction> one, List<Reaction> other, String cause) {
    return new Finding(Kind.VIOLATED, String.format(Locale.ROOT,
        "SameInEveryJvm does not hold with seed %d, first at %s:%n  one replica %s%nbut%n"
            + "  another one %s%nlikely cause: %s%nreplay: run this test with -Dseed=%d",
        script.seed(), script.place(at), script.show(one, at), script.show(other, at), cause,
        script.seed()));
  }

  private static Finding doubtful(Script script, int at, List<Reaction> there) {
    return new Finding(Kind.DOUBTFUL, "with seed " + script.seed() + " at " + script.place(at)
        + ", the state machine " + script.show(there, at) + " in another JVM, and has the same"
        + " bytes in another order here. That is harmless only if the order has no meaning:"
        + " prefer sorted or linked collections");
  }

  private static Finding notChecked(String why) {
    return new Finding(Kind.NOT_CHECKED, "the state machine was not checked in other JVMs: " + why
        + ". Let the supplier make it from constants and plain values, in a class on the class"
        + " path, or call checkOtherJvms(false)");
  }
}
