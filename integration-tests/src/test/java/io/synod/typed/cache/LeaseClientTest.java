package io.synod.typed.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.testkit.simulator.machine.SnapshotBytes;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.typed.CommandFailedException;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.blocks.Counters;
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
import org.junit.jupiter.api.Test;

/** Clients of one state machine, in virtual time. A message takes a millisecond. */
class LeaseClientTest {
  private static final long MILLI = EventSimulator.MILLI;
  private static final Leases.Terms TERMS = new Leases.Terms(Duration.ofSeconds(1), 10, 4);

  private final EventSimulator time = new EventSimulator(1);
  private final TypedStateMachine<Tally> machine = Tally.machine(TERMS);
  private final List<Runnable> watches = new ArrayList<>();
  private final Set<String> cutOff = new TreeSet<>();
  private final LeaseClient<Tally> ann = client("ann", 1 << 20);
  private final LeaseClient<Tally> bob = client("bob", 1 << 20);
  private InstanceId applied = InstanceId.FIRST;
  private long floor;

  private record At(InstanceId instance, long timeMillis, long tokenFloor, int logFormat)
      implements StateMachine.Context {}

  /** The log time jumps by an hour with each command. */
  private At at() {
    return new At(applied, applied.number() * 3_600_000, floor, 3);
  }

  private LeaseClient<Tally> client(String name, long bytes) {
    return new LeaseClient<>(name, new Link<>(Tally.TYPES,
        command -> call(name, InstanceId.NONE, () -> apply(command)),
        (mode, least, query) -> call(name, least,
            () -> new ReadOutcome.Answer(applied, machine.query(at(), ByteBuffer.wrap(query)))),
        time::now, (nanos, task) -> {
          time.after(nanos, task);
          return () -> {};
        }), bytes);
  }

  private <T> CompletionStage<T> call(String client, InstanceId least, Supplier<T> request) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable send = () -> time.after(MILLI, () -> {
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

  private Outcome apply(byte[] command) {
    applied = applied.next();
    watches.forEach(Runnable::run);
    watches.clear();
    try {
      return new Outcome.Applied(applied, machine.apply(at(), ByteBuffer.wrap(command)));
    } catch (CommandRejectedException e) {
      return new Outcome.Rejected(Outcome.Rejected.Reason.STATE_MACHINE, e.getMessage());
    }
  }

  private void pass(long millis) {
    time.runUntil(time.now() + millis * MILLI);
  }

  private int millis(CompletionStage<?> request) {
    int millis = 0;
    for (; millis < 5_000 && !request.toCompletableFuture().isDone(); millis++) {
      pass(1);
    }
    assertThat(request).isCompleted();
    return millis;
  }

  private boolean isCached(LeaseClient<Tally> client, String name) {
    return millis(client.queryAsync(new Counters.Value(name))) == 0;
  }

  private void cache(LeaseClient<Tally> client, String name) {
    assertThat(isCached(client, name)).isFalse();
    assertThat(isCached(client, name)).isTrue();
  }

  private int millisToAdd(LeaseClient<Tally> client, String name) {
    return millis(client.submitAsync(new Counters.Add(name, 1)));
  }

  private Outcome addPlainly(String name) {
    return apply(Tally.TYPES.encode(new Counters.Add(name, 1)));
  }

  @Test
  void aWriteContinuesWhenTheHoldersOfItsKeyHaveAnswered() {
    cache(ann, "a");
    cache(ann, "ab");

    assertThat(millisToAdd(bob, "c")).isEqualTo(1);
    assertThat(millisToAdd(bob, "a")).isBetween(3, 8);
    cache(ann, "a");
    assertThat(ann.query(new Counters.Value("a"))).isEqualTo(1);
    assertThat(isCached(ann, "ab")).isTrue();
  }

  @Test
  void aWriteWaitsOutASilentHolderWhateverTheLogTimeSays() {
    cache(ann, "a");
    cutOff.add("ann");

    assertThat(millisToAdd(bob, "a")).isBetween(1_222, 1_230);
    assertThat(ann.queryAsync(new Counters.Value("a"))).isNotDone();
  }

  @Test
  void aLeaseIsRenewedOnlyWhileItIsUsed() {
    cache(ann, "a");
    for (int i = 0; i < 20; i++) {
      pass(200);
      assertThat(isCached(ann, "a")).isTrue();
    }
    assertThat(addPlainly("a")).asString().contains("submit it with a LeaseClient");

    pass(2_000);
    assertThat(addPlainly("a")).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void readersNeitherOvertakeAWriterNorWaitForIt() {
    cache(client("gone", 1_000), "a");
    cutOff.add("gone");
    CompletionStage<Long> write = bob.submitAsync(new Counters.Add("a", 1));
    for (int i = 0; i < 10; i++) {
      pass(100);
      assertThat(millis(ann.queryAsync(new Counters.Value("a")))).isEqualTo(2);
    }

    assertThat(millis(write)).isLessThan(300);
  }

  @Test
  void aWriteLeaseIsExclusiveAndOutlastsTheWritesOfItsHolder() {
    cache(bob, "a");
    millis(ann.lease("counters", LeaseClient.Mode.WRITE));
    cache(ann, "a");

    assertThat(millisToAdd(ann, "a")).isEqualTo(1);
    assertThat(List.of(isCached(bob, "a"), isCached(bob, "a"))).containsOnly(false);
    cache(ann, "a");
    assertThat(millisToAdd(bob, "b")).isBetween(3, 8);
    assertThat(isCached(ann, "a")).isFalse();
  }

  @Test
  void afterARestoreAWriteWaitsOutLeasesThatTheBackupLacks() throws IOException {
    cache(ann, "a");
    byte[] backup = SnapshotBytes.of(machine);
    cache(ann, "b");
    machine.restore(new ByteArrayInputStream(backup));
    floor = 1_000;

    CompletionStage<Long> write = bob.submitAsync(new Counters.Add("b", 1));
    pass(400);
    assertThat(isCached(ann, "a")).as("an old lease is not renewed").isFalse();
    assertThat(millis(write)).isGreaterThan(800);
    assertThat(millisToAdd(bob, "b")).isEqualTo(1);
  }

  @Test
  void beyondTheLimitOfLeasesReadsAreNotCachedUntilThoseOfTheDeadHaveEnded() {
    List.of("a", "b", "c", "d").forEach(name -> cache(ann, name));
    cutOff.add("ann");

    assertThat(List.of(isCached(bob, "e"), isCached(bob, "e"))).containsOnly(false);
    assertThat(millisToAdd(bob, "e")).isEqualTo(1);
    pass(1_300);
    cache(bob, "e");
  }

  @Test
  void aFullCacheDropsItsOldestAnswer() {
    LeaseClient<Tally> small = client("small", 500);
    List.of("a", "b", "c").forEach(name -> cache(small, name));

    assertThat(isCached(small, "b")).isTrue();
    assertThat(isCached(small, "a")).isFalse();
  }

  @Test
  void aKeyThatIsTooLongForALeaseIsProtectedToo() {
    String name = "/".repeat(5_000);
    cache(ann, name);

    assertThat(millisToAdd(bob, name)).isBetween(3, 8);
    assertThat(isCached(ann, name)).isFalse();
  }

  @Test
  void aRejectedCommandAndAClosedClientLeaveNoLease() {
    millisToAdd(bob, "a");
    CompletionStage<Long> overflow = bob.submitAsync(new Counters.Add("a", Long.MAX_VALUE));
    pass(5);
    assertThatThrownBy(() -> overflow.toCompletableFuture().getNow(0L))
        .hasCauseInstanceOf(CommandFailedException.class).hasMessageContaining("overflow");
    cache(ann, "a");

    ann.close();
    pass(5);
    assertThat(addPlainly("a")).isInstanceOf(Outcome.Applied.class);
    assertThatThrownBy(() -> ann.query(new Counters.Value("a"))).hasMessageContaining("closed");
  }
}
