package io.synod.tools.torture.workload;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.tools.torture.machine.MachineTrace.Applied;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the answers that clients got with what the replicas have applied, and with one machine
 * that applies the whole log. If the log's order also respects the time of the calls, the answers
 * are linearizable.
 */
final class MachineCheck {
  private final MachineLog log;
  private final List<MachineCall> calls;
  private final List<String> findings = new ArrayList<>();
  private long acknowledged;
  private long lost;
  private long duplicated;

  MachineCheck(MachineLog log, List<MachineCall> calls) {
    this.log = log;
    this.calls = calls;
  }

  /** Runs all checks; {@code machine} is in its first state. */
  CheckResult run(StateMachine machine) {
    log.differences().stream().findFirst().ifPresent(findings::add);
    compareCommands();
    int before = findings.size();
    compareWith(machine);
    compareOrder();
    return new CheckResult(
        acknowledged, lost, duplicated, Optional.of(findings.size() == before), findings);
  }

  /** Each acknowledged command must be in the log once; no other may be there twice. */
  private void compareCommands() {
    Map<ByteBuffer, Integer> open = new HashMap<>();
    Map<InstanceId, List<Applied>> left = new HashMap<>();
    log.commands().forEach((instance, commands) -> left.put(instance, new ArrayList<>(commands)));
    for (MachineCall call : calls) {
      if (call instanceof MachineCall.Command command) {
        if (command.instance().isPresent()) {
          acknowledged++;
          lost += take(left.getOrDefault(command.instance().get(), List.of()), command) ? 0 : 1;
        } else if (mayBeThere(command.outcome())) {
          open.merge(ByteBuffer.wrap(command.command()), 1, Integer::sum);
        }
      }
    }
    left.values().stream().flatMap(List::stream).forEach(extra -> {
      boolean expected = open.merge(ByteBuffer.wrap(extra.command()), -1, Integer::sum) >= 0;
      duplicated += expected ? 0 : 1;
    });
    if (lost > 0) {
      findings.add(lost + " of " + acknowledged + " acknowledged commands are missing");
    }
    if (duplicated > 0) {
      findings.add(duplicated + " commands took effect more than once, or although they were"
          + " rejected");
    }
  }

  /** The machine itself rejects a command when it is in the log. */
  private static boolean mayBeThere(Outcome outcome) {
    return outcome instanceof Outcome.Indeterminate
        || outcome instanceof Outcome.Rejected rejected
            && rejected.reason() == Outcome.Rejected.Reason.STATE_MACHINE;
  }

  private static boolean take(List<Applied> from, MachineCall.Command command) {
    for (int i = 0; i < from.size(); i++) {
      Applied applied = from.get(i);
      boolean sameResult = !(command.outcome() instanceof Outcome.Applied own)
          || Arrays.equals(own.result(), applied.result());
      if (sameResult && Arrays.equals(applied.command(), command.command())) {
        from.remove(i);
        return true;
      }
    }
    return false;
  }

  /** Every result and every answer must be that of a machine that applies the whole log. */
  private void compareWith(StateMachine machine) {
    Deque<MachineCall.Query> queries = new ArrayDeque<>(calls.stream()
        .filter(MachineCall.Query.class::isInstance).map(MachineCall.Query.class::cast)
        .sorted(Comparator.comparing(MachineCall.Query::index)).toList());
    Applied last = new Applied(InstanceId.NONE, 0, 0, 1, false, new byte[0], new byte[0]);
    for (List<Applied> instance : log.commands().values()) {
      answer(queries, instance.get(0).instance(), machine, last);
      for (Applied applied : instance) {
        Applied own = applied.repeat(machine);
        if (!own.isSame(applied)) {
          findings.add("a machine that applies the whole log gets " + own + ", but a replica got "
              + applied);
          return;
        }
        last = applied;
      }
    }
    answer(queries, InstanceId.of(Long.MAX_VALUE), machine, last);
  }

  /** Answers the queries that have seen the state before this instance. */
  private void answer(Deque<MachineCall.Query> queries, InstanceId instance, StateMachine machine,
      Applied last) {
    while (!queries.isEmpty() && queries.peek().index().before(instance)) {
      MachineCall.Query query = queries.remove();
      byte[] own = machine.query(last, ByteBuffer.wrap(query.query()).asReadOnlyBuffer());
      // The answer may depend on the time of the query, which is not known.
      boolean known = machine.nextDeadlineMillis(last.timeMillis()).isEmpty();
      if (known && !Arrays.equals(own == null ? new byte[0] : own, query.result())) {
        findings.add("the answer to a query at instance " + query.index() + " is "
            + Arrays.toString(query.result()) + ", but must be " + Arrays.toString(own));
        return;
      }
    }
  }

  /** A call must come after all calls that had returned before it began. */
  private void compareOrder() {
    List<MachineCall> known =
        calls.stream().filter(call -> call.instance().isPresent()).toList();
    Deque<MachineCall> returned = new ArrayDeque<>(
        known.stream().sorted(Comparator.comparingLong(MachineCall::returned)).toList());
    InstanceId least = InstanceId.NONE;
    for (MachineCall call
        : known.stream().sorted(Comparator.comparingLong(MachineCall::invoked)).toList()) {
      while (!returned.isEmpty() && returned.peek().returned() < call.invoked()) {
        least = InstanceId.max(least, returned.remove().instance().orElseThrow());
      }
      if (call.instance().orElseThrow().before(least)) {
        findings.add("not linearizable: an answer of instance " + call.instance().get()
            + " was given to a call that began after an answer of instance " + least);
        return;
      }
    }
  }
}
