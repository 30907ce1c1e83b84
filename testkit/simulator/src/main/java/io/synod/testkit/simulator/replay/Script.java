package io.synod.testkit.simulator.replay;

import io.synod.api.replication.StateMachine;
import io.synod.testkit.oracle.MachineObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The calls that replay one log, and the reactions of this JVM. */
final class Script {
  private static final int LOOKS_IN_A_GAP = 64;

  private final Supplier<? extends StateMachine> machines;
  private final Judge judge;
  private final long seed;
  private final List<MachineCall> calls;
  private final List<Reaction> here;

  private Script(
      Supplier<? extends StateMachine> machines, Judge judge, long seed, List<MachineCall> calls) {
    this.machines = machines;
    this.judge = judge;
    this.seed = seed;
    this.calls = calls;
    this.here = Reaction.to(calls, machines);
  }

  /** Looks at the state at doubling distances and at the end, because that takes long. */
  static Script of(Supplier<? extends StateMachine> machines, Judge judge, RecordedLogs.Log log) {
    MachineCall start = new MachineCall(MachineCall.Kind.START,
        machines.get().describeOrigin().orElse(new byte[0]), MachineCall.When.START);
    List<MachineCall> calls = new ArrayList<>(List.of(start, start.state()));
    calls.addAll(withStates(log.calls(), n -> Integer.bitCount(n) == 1 || n == log.calls().size()));
    return new Script(machines, judge, log.seed(), calls);
  }

  private static List<MachineCall> withStates(List<MachineCall> plain, IntPredicate after) {
    List<MachineCall> all = new ArrayList<>();
    for (int i = 0; i < plain.size(); i++) {
      all.add(plain.get(i));
      if (after.test(i + 1)) {
        all.add(plain.get(i).state());
      }
    }
    return all;
  }

  /** With more looks at the state before that call; empty if the culprit is known already. */
  Optional<Script> closerLookBefore(int index) {
    int from = index;
    while (from > 0 && calls.get(from - 1).kind() != MachineCall.Kind.STATE) {
      from--;
    }
    if (calls.subList(from, index + 1).stream().filter(MachineCall::isInLog).count() <= 1) {
      return Optional.empty();
    }
    int stride = (index - from) / LOOKS_IN_A_GAP + 1;
    List<MachineCall> closer = new ArrayList<>(calls.subList(0, from));
    closer.addAll(withStates(calls.subList(from, index), n -> n % stride == 0));
    closer.addAll(calls.subList(index, calls.size()));
    return Optional.of(new Script(machines, judge, seed, closer));
  }

  long seed() {
    return seed;
  }

  List<MachineCall> calls() {
    return calls;
  }

  List<Reaction> here() {
    return here;
  }

  OptionalInt first(Judge.Likeness wanted, List<Reaction> one, List<Reaction> other) {
    return IntStream.range(0, calls.size())
        .filter(i -> judge.compare(calls.get(i), one.get(i), other.get(i)) == wanted).findFirst();
  }

  OptionalInt difference(List<Reaction> one, List<Reaction> other) {
    return first(Judge.Likeness.DIFFERENT, one, other);
  }

  /** Commands have the numbers that the oracles give them. */
  String place(int index) {
    List<MachineCall> log =
        calls.subList(0, index + 1).stream().filter(MachineCall::isInLog).toList();
    String command = "the initial state";
    if (!log.isEmpty()) {
      MachineCall last = log.get(log.size() - 1);
      command = new MachineObserver.Point(log.size(), last.when().instance()) + ", "
          + judge.show(last);
    }
    return calls.get(index).kind() != MachineCall.Kind.QUERY ? command
        : "the query " + judge.show(calls.get(index)) + " after " + command;
  }

  String show(List<Reaction> reactions, int index) {
    return judge.show(calls.get(index), reactions.get(index));
  }
}
