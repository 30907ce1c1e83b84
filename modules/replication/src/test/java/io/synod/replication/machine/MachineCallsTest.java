package io.synod.replication.machine;

import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Invariant;
import io.synod.api.plugin.Settings;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.fake.LayerHarness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class MachineCallsTest {
  private final LayerHarness harness = new LayerHarness();
  private final SteppedRunner runner = new SteppedRunner(harness::nanos);
  private final MachineCalls calls = new MachineCalls(harness.context(Settings.DEFAULTS), runner);
  private final List<String> ended = new ArrayList<>();

  private void append(String name, long millis) {
    calls.append(Call.of(name, () -> {
      harness.advance(millis);
      return name;
    }, ended::add));
  }

  private void runAll() {
    while (!calls.isIdle()) {
      runner.await();
    }
  }

  @Test
  void aQuestionDoesNotWaitForTheBacklog() {
    List.of("1", "2", "3").forEach(name -> append(name, 10));
    calls.ask(Call.of("query()", () -> "answer", ended::add));

    runAll();

    assertThat(ended).containsExactly("1", "answer", "2", "3");
  }

  @Test
  void slowQuestionsDoNotStarveTheLog() {
    append("1", 10);
    append("2", 10);
    for (int i = 0; i < 3; i++) {
      calls.ask(Call.of("query()", () -> {
        harness.advance(10);
        return "answer";
      }, ended::add));
    }

    runAll();

    assertThat(ended).containsExactly("1", "answer", "2", "answer", "answer");
  }

  @Test
  void theLogDoesNotOvertakeARestore() {
    append("running", 0);
    calls.ask(Call.of("open()", () -> {
      harness.advance(10);
      return "opened";
    }, ended::add).beforeLog());
    calls.ask(Call.of("restore()", () -> "restored", ended::add).beforeLog());
    append("1", 0);

    runAll();

    assertThat(ended).containsExactly("running", "opened", "restored", "1");
  }

  @Test
  void aRequestTimesOutOnceWhileTheMachineHangs() {
    calls.ask(Call.of("query()", () -> "answer", ended::add).until(calls.requestDeadline())
        .onFailure(late -> ended.add(late.getMessage())));
    harness.advance(Settings.DEFAULTS.get(ReplicationSettings.REQUEST_TIMEOUT).toMillis() * 2);

    runAll();

    assertThat(ended).singleElement().asString().contains("query()", "state machine", "behind");
  }

  @Test
  void noResultLeavesASliceThatHasFailed() {
    append("1", 0);
    append("2", 0);
    calls.ask(Call.of("apply()", () -> {
      throw new IllegalStateException("broken");
    }, any -> ended.add("3")));
    runner.await();

    assertThatThrownBy(runner::await).hasMessage("broken");
    assertThat(ended).containsExactly("1");
  }

  @Test
  void aCallWhoseSizeChangesWhileItWaitsBreaksAnInvariant() {
    calls.append(new Call() {
      private int bytes = 100;

      @Override
      protected String name() {
        return "apply()";
      }

      @Override
      protected int bytes() {
        return bytes;
      }

      @Override
      protected void run() {
        bytes = 60;
      }

      @Override
      protected void end(long usedNanos) {}
    });

    assertThatThrownBy(runner::await).isInstanceOf(Invariant.Broken.class)
        .hasMessage("0 calls in the apply queue have 40 bytes");
  }

  @Test
  void resultsWakeTheLoopOnlyOnceSomebodyWaits() {
    calls.logIsAwaited(false);
    calls.append(new Call() {
      @Override
      protected String name() {
        return "apply()";
      }

      @Override
      protected boolean isAwaited() {
        return false;
      }

      @Override
      protected void run() {}

      @Override
      protected void end(long usedNanos) {}
    });
    assertThat(runner.isAwaited()).isFalse();

    calls.logIsAwaited(true);

    assertThat(runner.isAwaited()).isTrue();
  }

  /** Returns the work of a runner that has not begun its slice. */
  private MachineRunner.Work requestedBy(Consumer<MachineCalls> requests) {
    List<MachineRunner.Work> requested = new ArrayList<>();
    MachineCalls own = new MachineCalls(harness.context(Settings.DEFAULTS), new MachineRunner() {
      @Override
      public void start(Work work) {
        requested.add(work);
      }

      @Override
      public void await() {
        throw new AssertionError("nothing waits");
      }
    });
    own.logIsAwaited(false);
    own.append(Call.of("", () -> "routine", ended::add).awaited(false));
    requests.accept(own);
    return requested.get(0);
  }

  @Test
  void onlyRoutineCallsForWhichNobodyWaitsMayBeCollected() {
    assertThat(requestedBy(own -> {}).mayCollect()).isTrue();
    assertThat(requestedBy(own -> own.logIsAwaited(true)).mayCollect()).isFalse();
    assertThat(requestedBy(own -> own.ask(Call.marker(() -> {}))).mayCollect()).isFalse();
    assertThat(requestedBy(own -> own.append(Call.marker(() -> {}))).mayCollect()).isFalse();
  }

  @Test
  void onlyASliceOfRoutineCallsMayEndOnAnotherThread() {
    MachineRunner.Work routine = requestedBy(own -> {});
    MachineRunner.Work other = requestedBy(own -> own.append(Call.marker(() -> {})));

    routine.begin();
    other.begin();

    assertThat(routine.isRoutine()).isTrue();
    assertThat(other.isRoutine()).isFalse();
  }

  @Test
  void theLagIsTheAgeOfTheOldestDecisionThatIsNotApplied() {
    calls.decided(at(1));
    harness.advance(1_000);
    calls.decided(at(2));
    harness.advance(500);
    assertThat(Duration.ofNanos(calls.lagNanos())).hasMillis(1_500);

    calls.applied(at(1));
    assertThat(Duration.ofNanos(calls.lagNanos())).hasMillis(500);

    calls.applied(at(2));
    assertThat(calls.lagNanos()).isZero();
  }
}
