package io.synod.runtime.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.api.effect.Clock;
import io.synod.callbacks.Watchdog;
import io.synod.replication.machine.MachineRunner;
import io.synod.replication.machine.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MachineWorkerTest {
  private final Watchdog watchdog = new Watchdog("watchdog");
  private final List<Runnable> outlet = new ArrayList<>();
  private final MachineRunner.Work work = mock(MachineRunner.Work.class);
  private final Slice slice = mock(Slice.class);
  private final Slice.Result result = new Slice.Result(1, true, Optional.empty());
  private final Clock clock = mock(Clock.class);
  private final LoopTimers timers = new LoopTimers(clock);
  private final MachineWorker worker = new MachineWorker("n1", new EventLoop("loop", timers, 0),
      Runnable::run, outlet::add, watchdog, Set.of(), () -> "");

  @BeforeEach
  void prepareOneSlice() {
    when(work.begin()).thenReturn(slice);
    when(slice.run(any(), any())).thenReturn(result);
  }

  @AfterEach
  void close() {
    watchdog.close();
  }

  @Test
  void theWorkOfATurnLeavesThroughTheOutlet() {
    worker.start(work);
    worker.endOfTurn();
    verify(slice, never()).run(any(), any());

    outlet.forEach(Runnable::run);
    verify(slice).run(any(), any());
  }

  /** Runs a slice, and requests the next one at once. */
  private void requestAgain() {
    when(work.mayCollect()).thenReturn(true);
    worker.start(work);
    worker.await();
    worker.start(work);
    worker.endOfTurn();
    assertThat(outlet).isEmpty();
  }

  @Test
  void workForWhichNobodyWaitsIsCollectedUntilATimerCausesATurn() {
    requestAgain();

    long due = timers.untilNext();
    when(clock.nanos()).thenReturn(due);
    assertThat(timers.fire()).isOne();
    worker.endOfTurn();

    assertThat(outlet).hasSize(1);
  }

  @Test
  void collectedWorkBeginsAsSoonAsSomebodyWaits() {
    requestAgain();

    when(work.mayCollect()).thenReturn(false);
    worker.endOfTurn();

    assertThat(outlet).hasSize(1);
    assertThat(timers.untilNext()).isEqualTo(LoopTimers.NEVER);
  }

  @Test
  void theFirstWorkAfterAPauseBeginsAtOnce() {
    when(work.mayCollect()).thenReturn(true);
    worker.start(work);

    worker.endOfTurn();

    assertThat(outlet).hasSize(1);
  }

  @Test
  void theLoopIsAskedToLetTheThreadOfTheStateMachineEndAnAwaitedSlice() {
    EventLoop loop = mock(EventLoop.class);
    when(loop.timers()).thenReturn(timers);
    when(loop.tryToAnswer(any(), any())).thenReturn(true);
    when(work.isAwaited()).thenReturn(true);
    var own = new MachineWorker("n1", loop, Runnable::run, Runnable::run, watchdog, Set.of(), null);

    own.start(work);
    own.endOfTurn();

    verify(loop).tryToAnswer(any(), any());
    verify(loop, never()).post(any());
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aLoopThatWaitsForItsWorkDoesNotDependOnTheOutlet() {
    worker.start(work);
    worker.await();

    verify(work).end(result);
    assertThat(outlet).isEmpty();
  }
}
