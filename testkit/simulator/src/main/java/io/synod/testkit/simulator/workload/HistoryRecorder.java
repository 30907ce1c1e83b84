package io.synod.testkit.simulator.workload;

import io.synod.testkit.linearizability.LinearizabilityChecker;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.Verdict;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.machine.HistoryFormat;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records what the clients of a run observe, and checks it at the end. A command without an answer
 * stays open; a rejected one is removed.
 */
public final class HistoryRecorder {
  private static final int MAX_CONFIGURATIONS = 50_000;

  private final EventSimulator simulator;
  private final HistoryFormat format;
  private final List<Recorded> calls = new ArrayList<>();

  /** Records nothing if {@code format} is null. */
  HistoryRecorder(EventSimulator simulator, HistoryFormat format) {
    this.simulator = simulator;
    this.format = format;
  }

  /** A pending command or query. */
  final class Recorded {
    private final int client;
    /** Empty for a query. */
    private final Optional<Command> command;
    private final byte[] request;
    private final long invoked = simulator.now();
    private long returned = Operation.NEVER;
    private byte[] answer;
    private boolean rejected;

    private Recorded(int client, Optional<Command> command, byte[] request) {
      this.client = client;
      this.command = command;
      this.request = request;
    }

    void answered(byte[] with) {
      answer = with;
      returned = simulator.now();
    }

    void rejected() {
      rejected = true;
    }

    private boolean counts() {
      return !rejected && (command.isPresent() || answer != null);
    }

    private Operation operation(long from, long to) {
      return format.operation(new HistoryFormat.Call(client, from, to), request, answer);
    }
  }

  Recorded command(int client, Command command, byte[] content) {
    return recorded(new Recorded(client, Optional.of(command), content));
  }

  Recorded query(int client, byte[] query) {
    return recorded(new Recorded(client, Optional.empty(), query));
  }

  private Recorded recorded(Recorded call) {
    if (format != null) {
      calls.add(call);
    }
    return call;
  }

  List<Operation> history() {
    return calls.stream().filter(Recorded::counts)
        .map(call -> call.operation(call.invoked, call.returned)).toList();
  }

  /**
   * The history with shorter calls, which leave fewer orders to try. A command begins when it is
   * first applied, and ends at the latest when a later one is answered. Every order that explains
   * this history also explains the recorded one.
   */
  private List<Operation> narrowed(FirstApplications firsts) {
    List<Operation> history = new ArrayList<>();
    TreeMap<Long, Recorded> applied = new TreeMap<>();
    for (Recorded call : calls.stream().filter(Recorded::counts).toList()) {
      Optional<FirstApplications.First> first = call.command.flatMap(firsts::of);
      if (first.isPresent()) {
        applied.put(first.get().count(), call);
      } else if (call.answer != null) {
        history.add(call.operation(call.invoked, call.returned));
      }
    }
    long answered = Operation.NEVER;
    for (Recorded call : applied.descendingMap().values()) {
      answered = Math.min(answered, call.returned);
      long at = call.command.flatMap(firsts::of).orElseThrow().atNanos();
      history.add(call.operation(at, answered));
    }
    return history;
  }

  /** Uses {@code firsts} only if the recorded history has too many possible orders. */
  public void check(ViolationReporter reporter, FirstApplications firsts) {
    if (format == null) {
      return;
    }
    LinearizabilityChecker checker = new LinearizabilityChecker(format.model(), MAX_CONFIGURATIONS);
    Verdict verdict = checker.check(history());
    if (verdict instanceof Verdict.Undecided) {
      verdict = checker.check(narrowed(firsts));
    }
    if (verdict instanceof Verdict.Violation violation) {
      reporter.violated("LinearizableHistory",
          "clients recorded " + calls.size() + " operations", violation.toString());
    } else if (verdict instanceof Verdict.Undecided) {
      reporter.exempted(Exemption.HISTORY_TOO_HARD);
    }
  }
}
