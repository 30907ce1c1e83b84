package io.synod.testkit.simulator.workload;

import io.synod.api.host.GroupId;
import io.synod.api.plugin.Settings;
import io.synod.callbacks.CallbackExecutor;
import io.synod.client.core.ClientEngine;
import io.synod.client.core.ClientRequests;
import io.synod.client.core.CoreSettings;
import io.synod.testkit.simulator.node.Failures;
import io.synod.testkit.simulator.node.Findings;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs the {@link ClientEngine} of the shipped client as events, with settings from the seed. */
final class ClientDriver {
  private final EventSimulator simulator;
  private final String name;
  private final ClientEngine engine;
  private final ClientRequests requests;

  /** They run outside their stages, which would swallow an exception. */
  private final Deque<Runnable> callbacks = new ArrayDeque<>();

  private long alarm = Long.MAX_VALUE;
  private boolean hasEnded;

  ClientDriver(Workload workload, EventSimulator simulator, String name) {
    this(workload, simulator, name, ClientDriver::drawSettings);
  }

  ClientDriver(Workload workload, EventSimulator simulator, String name,
      Function<SeededRandom, Settings> settings) {
    this.simulator = simulator;
    this.name = name;
    SeededRandom random = simulator.stream("library of " + name);
    // Its clock leaves out idle periods, in which a real client would have got answers to pings.
    this.engine = new ClientEngine(workload.routes().addresses(), settings.apply(random),
        new ClientConnections(workload, simulator, random, this::run), new ClientEngine.Driver(
            simulator::runningNanos, random, () -> {}, ClientDriver::complete, line -> {}));
    this.requests = engine.requests(workload.routes().group().map(GroupId::name));
  }

  private static Settings drawSettings(SeededRandom random) {
    Settings settings = Settings.DEFAULTS
        .with(CoreSettings.ATTEMPT_TIMEOUT, Duration.ofMillis(125L << random.nextInt(4)))
        .with(CoreSettings.REQUEST_TIMEOUT, Duration.ofMillis(1_250L << random.nextInt(4)));
    return random.nextBoolean() ? settings : settings
        .with(CoreSettings.OUTSTANDING, 2 << random.nextInt(4))
        .with(CoreSettings.OUTSTANDING_BYTES, 1024L << random.nextInt(3))
        .with(CoreSettings.BATCH_BYTES, 32L << random.nextInt(6));
  }

  private static void complete(CallbackExecutor.Batch batch) {
    for (int i = 0; i < batch.size(); i++) {
      batch.run(i);
    }
  }

  void start() {
    run(() -> {
      engine.start();
      turn();
    });
  }

  /** Closes the client at once. */
  void end() {
    hasEnded = true;
    run(engine::end);
  }

  /** Requests are made within {@link #run}. */
  ClientRequests requests() {
    return requests;
  }

  <T> void whenDone(CompletionStage<T> stage, Consumer<T> then) {
    stage.thenAccept(outcome -> callbacks.add(() -> then.accept(outcome)));
  }

  /** Runs an event, and the turns of the client that it causes. */
  void run(Runnable event) {
    try {
      event.run();
      while (!hasEnded && engine.hasEvents() || !callbacks.isEmpty()) {
        if (callbacks.isEmpty()) {
          turn();
        } else {
          callbacks.remove().run();
        }
      }
    } catch (RuntimeException broken) {
      Failures.report(simulator, new Findings(simulator), name, broken);
    }
  }

  private void turn() {
    engine.turn();
    long now = simulator.runningNanos();
    long next = Math.max(now + EventSimulator.MILLI / 20, engine.nextTime(now));
    if (next < alarm) {
      alarm = next;
      simulator.after(next - now, () -> {
        if (alarm == next && !hasEnded) {
          alarm = Long.MAX_VALUE;
          run(this::turn);
        }
      });
    }
  }
}
