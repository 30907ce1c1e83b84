package io.synod.typed.commit;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.simulator.host.HostProgram;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.typed.TypedClient;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** The time of clients in a simulation, and their ways to the groups, which lose and delay. */
final class SimulatedLinks implements Surroundings {
  private static final long TIMEOUT_MILLIS = 700;
  /** Often after the transaction is forgotten. */
  private static final long LATE_MILLIS = 6000;

  private final HostProgram.Groups groups;
  private final SeededRandom random;
  private long offsetMillis;
  private boolean healed;
  private int late;

  SimulatedLinks(HostProgram.Groups groups) {
    this.groups = groups;
    this.random = groups.simulator().stream("links of transactions");
  }

  /** Sends a command only if {@code alive} says so. */
  TypedClient<Bank> client(String group, BooleanSupplier alive) {
    return new TypedClient<>(Bank.TYPES, command -> {
      CompletableFuture<Outcome> answer = new CompletableFuture<>();
      if (!healed && random.chance(0.02)) {
        after(random.nextLong(2 * TIMEOUT_MILLIS), () -> answer.complete(
            new Outcome.Rejected(Outcome.Rejected.Reason.UNAVAILABLE, "it was never sent")));
      } else if (alive.getAsBoolean()) {
        boolean twice = repeats();
        send(twice, () -> groups.submit(group, command, outcome -> send(repeats(),
            // A rejection promises that no copy of the command takes effect.
            () -> answer.complete(twice && outcome instanceof Outcome.Rejected rejected
                ? new Outcome.Indeterminate(rejected.detail()) : outcome))));
      }
      return answer;
    }, (mode, index, query) -> {
      CompletableFuture<ReadOutcome> answer = new CompletableFuture<>();
      groups.read(group, mode, query, answer::complete);
      return answer;
    });
  }

  TypedClient<Bank> client(String group) {
    return client(group, () -> true);
  }

  private boolean repeats() {
    return !healed && random.chance(0.3);
  }

  private void send(boolean twice, Runnable delivery) {
    if (healed || random.chance(0.95)) {
      after(random.nextLong(5), delivery);
    }
    if (twice) {
      late++;
      after(random.nextLong(LATE_MILLIS), () -> {
        late--;
        delivery.run();
      });
    }
  }

  void heal() {
    healed = true;
  }

  boolean isCalm() {
    return healed && late == 0;
  }

  void setClock(long millis) {
    offsetMillis += millis - timeMillis();
  }

  @Override
  public long timeMillis() {
    return offsetMillis + groups.simulator().now() / EventSimulator.MILLI;
  }

  @Override
  public UUID unique() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  @Override
  public void after(long millis, Runnable task) {
    groups.simulator().after(millis * EventSimulator.MILLI, task);
  }

  @Override
  public void limit(CompletableFuture<?> answer) {
    after(TIMEOUT_MILLIS, () -> answer.completeExceptionally(new TimeoutException()));
  }
}
