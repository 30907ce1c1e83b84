package io.synod.typed.blocks;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Corrected;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import java.nio.ByteBuffer;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The largest and smallest numbers that users can give to the blocks. */
class ArithmeticTest {
  private final Blocks state = Blocks.empty();
  private int logFormat = 3;
  private long number;

  private <R> R apply(Command<? super Blocks, R> command) {
    return Corrected.apply(command, state, new Context(++number, 1000, 1), logFormat);
  }

  @Test
  void aLockForEverHasOneHolder() {
    assertThat(apply(new Locks.Acquire("door", "Ann", Long.MAX_VALUE))).isPresent();
    assertThat(apply(new Locks.Acquire("door", "Bob", 1))).isEmpty();
  }

  @Test
  void aTaskThatIsTakenForEverHasOneWorker() {
    apply(new WorkQueue.Add<>("task"));

    assertThat(apply(new WorkQueue.Take<String>(Long.MAX_VALUE - 1))).isPresent();
    assertThat(apply(new WorkQueue.Take<String>(1))).isEmpty();
  }

  @Test
  void aNegativeDurationIsRejected() {
    assertThatThrownBy(() -> apply(new Locks.Acquire("door", "Ann", -1)))
        .isInstanceOf(CommandRejectedException.class);
    assertThatThrownBy(() -> apply(new WorkQueue.Take<String>(Long.MIN_VALUE)))
        .isInstanceOf(CommandRejectedException.class);
    assertThat(state).isEqualTo(Blocks.empty());
  }

  @Test
  void aCounterDoesNotOverflow() {
    apply(new Counters.Add("high", Long.MAX_VALUE));
    apply(new Counters.Add("low", Long.MIN_VALUE));

    assertThatThrownBy(() -> apply(new Counters.Add("high", 1)))
        .isInstanceOf(CommandRejectedException.class);
    assertThatThrownBy(() -> apply(new Counters.Add("low", -1)))
        .isInstanceOf(CommandRejectedException.class);
    assertThat(state.counters().values().values()).containsExactly(Long.MAX_VALUE, Long.MIN_VALUE);
  }

  /** As in a new cluster before all founders are up, and beside an earlier release. */
  @Test
  void aNodeShortensForEverUntilTheLogHasFormatThree() {
    TypedStateMachine<Blocks> machine = new TypedStateMachine<>(Blocks.TYPES, Blocks.empty());
    TypedClient<Blocks> client = new TypedClient<>(Blocks.TYPES, command -> completedStage(
        new Outcome.Applied(InstanceId.of(1), machine.apply(
            new FirstFormat(InstanceId.of(1), 1000), ByteBuffer.wrap(machine.admit(command))))),
        (mode, index, query) -> failedStage(new AssertionError("nothing is read")));
    client.submit(new WorkQueue.Add<>("task"));

    assertThat(client.submit(new Locks.Acquire("door", "Ann", Long.MAX_VALUE))).isPresent();
    assertThat(client.submit(new Locks.Acquire("door", "Bob", 1))).isEmpty();
    assertThat(client.submit(new WorkQueue.Take<String>(Long.MAX_VALUE))).isPresent();
    assertThat(client.submit(new WorkQueue.Take<String>(1))).isEmpty();
  }

  private record FirstFormat(InstanceId instance, long timeMillis)
      implements StateMachine.Context {}

  @Test
  void aWatchTakesTheLongestInterval() {
    List<Long> seen = new ArrayList<>();

    Blocks.client().watch(new Counters.Value("a"), ChronoUnit.FOREVER.getDuration(), seen::add)
        .close();

    assertThat(seen).containsExactly(0L);
  }

  @Test
  void theLogOfAnEarlierReleaseKeepsItsResults() {
    logFormat = 2;
    apply(new Locks.Acquire("door", "Ann", Long.MAX_VALUE));
    apply(new Counters.Add("high", Long.MAX_VALUE));
    apply(new WorkQueue.Add<>("task"));
    apply(new WorkQueue.Take<String>(Long.MAX_VALUE));

    assertThat(apply(new Locks.Acquire("door", "Bob", 1))).isPresent();
    assertThat(apply(new Counters.Add("high", 1))).isEqualTo(Long.MIN_VALUE);
    assertThat(apply(new WorkQueue.Take<String>(1))).isPresent();
  }
}
