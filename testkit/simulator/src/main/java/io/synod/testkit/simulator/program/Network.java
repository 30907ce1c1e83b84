package io.synod.testkit.simulator.program;

import io.synod.testkit.simulator.node.Failures;
import io.synod.testkit.simulator.node.Findings;
import io.synod.testkit.simulator.run.ProgramRun;
import io.synod.typed.CommandFailedException;
import io.synod.typed.QueryFailedException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** What the client processes of a run share. After {@link #close}, none of them does anything. */
public final class Network {
  private final ProgramRun run;
  private int names;
  private int late;
  private Stage stage = Stage.FAULTY;

  private enum Stage { FAULTY, HEALED, CLOSED }

  public Network(ProgramRun run) {
    this.run = run;
  }

  public ProgramRun run() {
    return run;
  }

  public Findings findings() {
    return run.findings();
  }

  public long now() {
    return run.simulator().now();
  }

  public String newName() {
    return "c" + ++names;
  }

  public void after(long nanos, Runnable task) {
    run.simulator().after(nanos, () -> {
      if (stage != Stage.CLOSED) {
        task.run();
      }
    });
  }

  /** Something that may change a state long after its cause. */
  public void late(long nanos, Runnable task) {
    late++;
    after(nanos, () -> {
      late--;
      task.run();
    });
  }

  /** Runs an oracle on a result. A stage would swallow its exceptions, so it gets an event. */
  public <T> void then(CompletionStage<T> result, Consumer<T> check) {
    result.whenComplete((value, failure) -> after(0, () -> {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      if (cause == null) {
        run.told(value);
        check.accept(value);
      } else if (!(cause instanceof CommandFailedException)
          && !(cause instanceof QueryFailedException)) {
        Failures.report(run.simulator(), findings(), "a typed client", cause);
      }
    }));
  }

  public boolean isFaulty() {
    return stage == Stage.FAULTY;
  }

  public boolean isCalm() {
    return !isFaulty() && late == 0;
  }

  public void heal() {
    stage = Stage.HEALED;
  }

  public void close() {
    stage = Stage.CLOSED;
  }

  public boolean isClosed() {
    return stage == Stage.CLOSED;
  }
}
