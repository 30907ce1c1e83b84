package io.synod.testkit.simulator.workload;

import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.client.core.CoreSettings;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Programs with a shipped client each, whose threads submit one command after the other. */
public final class Crowd {
  /** Above the numbers of all other callers of a run. */
  private static final int FIRST_CLIENT = 1_000;
  private static final long AFTER_FAILURE = 200 * EventSimulator.MILLI;

  private final EventSimulator simulator;
  private final List<Program> programs;
  private boolean isStopping;
  private int open;

  Crowd(Workload workload, EventSimulator simulator, int count, Duration timeout) {
    this.simulator = simulator;
    Settings settings = Settings.DEFAULTS.with(CoreSettings.REQUEST_TIMEOUT, timeout);
    this.programs = IntStream.range(FIRST_CLIENT, FIRST_CLIENT + count).mapToObj(number ->
        new Program(new ObservedCalls(workload, simulator, number), new ClientDriver(
            workload, simulator, workload.name() + "client " + number, random -> settings)))
        .toList();
  }

  /** Starts so many threads in each program. The oracles get their outcomes, too. */
  public void start(int threads, Consumer<Outcome> outcomes) {
    for (Program program : programs) {
      program.client.start();
      IntStream.range(0, threads).forEach(thread -> program.submit(outcomes));
    }
  }

  /** No thread submits a further command. */
  public void stop() {
    isStopping = true;
  }

  /** How many threads wait for an outcome. */
  public int open() {
    return open;
  }

  /** Closes the clients, when no thread waits. */
  public void close() {
    programs.forEach(program -> program.client.end());
  }

  private final class Program {
    private final ObservedCalls calls;
    private final ClientDriver client;
    private long sequence;

    Program(ObservedCalls calls, ClientDriver client) {
      this.calls = calls;
      this.client = client;
    }

    void submit(Consumer<Outcome> outcomes) {
      if (isStopping) {
        return;
      }
      open++;
      var call = calls.command(new Command(calls.firstOrigin(), ++sequence, false));
      Consumer<Outcome> next = outcome -> {
        open--;
        simulator.after(
            outcome instanceof Outcome.Applied ? 0 : AFTER_FAILURE, () -> submit(outcomes));
      };
      client.run(() -> client.whenDone(
          client.requests().submit(call.bytes()), call.ended().andThen(outcomes).andThen(next)));
    }
  }
}
