package io.synod.typed.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.simulator.machine.SnapshotBytes;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** One state machine and its clients, in virtual time. A request takes a millisecond. */
final class VirtualCluster {
  private static final long MILLI = EventSimulator.MILLI;
  private static final Leases.Terms TERMS = new Leases.Terms(Duration.ofSeconds(1), 10, 4);

  private final EventSimulator time = new EventSimulator(1);
  private final List<Runnable> watches = new ArrayList<>();
  private final Set<String> cutOff = new TreeSet<>();
  private TypedStateMachine<Tally> machine = Tally.machine(TERMS);
  private InstanceId applied = InstanceId.FIRST;
  private long floor;
  private int logFormat = 3;

  LeaseClient<Tally> client(String name) {
    return new LeaseClient<>(name, link(name, 1), 1 << 20);
  }

  /** The writes of a {@link TypedClient}. */
  Writes plainClient(String name) {
    Link link = link(name, 1);
    return new Writes(link, new Holder(name, link, new Answers(0)), false);
  }

  Link link(String name, long millis) {
    return new Link(Tally.TYPES, new Endpoint(
        command -> call(name, millis, InstanceId.NONE, () -> apply(command)),
        (mode, least, query) -> call(name, millis, least,
            () -> new ReadOutcome.Answer(applied, machine.query(at(), ByteBuffer.wrap(query))))),
        time::now, (nanos, task) -> {
          time.after(nanos, task);
          return () -> {};
        });
  }

  /** The log time jumps by an hour with each entry. */
  private At at() {
    return new At(applied, applied.number() * 3_600_000, floor, logFormat);
  }

  private <T> CompletionStage<T> call(
      String client, long millis, InstanceId least, Supplier<T> request) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable send = () -> time.after(millis * MILLI, () -> {
      if (!cutOff.contains(client)) {
        result.complete(request.get());
      }
    });
    if (applied.before(least)) {
      watches.add(send);
    } else {
      send.run();
    }
    return result;
  }

  Outcome apply(byte[] command) {
    grow();
    try {
      return new Outcome.Applied(applied, machine.apply(at(), ByteBuffer.wrap(command)));
    } catch (CommandRejectedException e) {
      return new Outcome.Rejected(Outcome.Rejected.Reason.STATE_MACHINE, e.getMessage());
    }
  }

  private void grow() {
    applied = applied.next();
    watches.forEach(Runnable::run);
    watches.clear();
  }

  long entries() {
    return applied.number();
  }

  /** Runs behind the requests that have been sent so far. */
  void behindRequests(Runnable event) {
    time.after(MILLI, event);
  }

  void cutOff(String client) {
    cutOff.add(client);
  }

  void logFormat(int version) {
    logFormat = version;
  }

  byte[] snapshot() {
    return SnapshotBytes.of(machine);
  }

  void restart(byte[] snapshot, long tokenFloor) throws IOException {
    machine = Tally.machine(TERMS);
    machine.restore(new ByteArrayInputStream(snapshot));
    floor = tokenFloor;
  }

  void pass(long millis) {
    for (long i = 0; i < millis; i++) {
      time.runUntil(time.now() + MILLI);
      machine.note(new AsLeader(time.now())).ifPresent(note -> {
        grow();
        machine.applyNote(ByteBuffer.wrap(note));
      });
    }
  }

  /** Lets time pass until the request has succeeded. */
  int millis(CompletionStage<?> request) {
    int millis = 0;
    for (; millis < 5_000 && !request.toCompletableFuture().isDone(); millis++) {
      pass(1);
    }
    assertThat(request).isCompleted();
    return millis;
  }
}
