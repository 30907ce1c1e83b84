package io.synod.tools.demo;

import io.synod.testkit.cluster.Wait;
import io.synod.tools.scenario.Run;
import io.synod.tools.workload.ClientContext;
import io.synod.tools.workload.ClientHistory;
import io.synod.tools.workload.KeyRing;
import io.synod.tools.workload.KeyRing.Kind;
import io.synod.tools.workload.Load;
import io.synod.tools.workload.LoadClient;
import io.synod.tools.workload.LoadMeter;
import io.synod.tools.workload.Session;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The clients of any demo, which run the workload of {@code torture}. For one thread; blocks. */
final class DemoLoad {
  /** How often a demo looks at its cluster. */
  static final long TICK_MILLIS = 100;
  /** The history stays in the heap, so the clients of a long demo pause for longer. */
  private static final int MAX_OPERATIONS = 1_000_000;
  /** The threads and connections of many more would starve the nodes in this process. */
  private static final int MAX_SESSIONS = 16;
  private static final int LEAST_KEYS = 4;
  /** The check of a key needs time that grows steeply with its concurrent operations. */
  private static final int CLIENTS_PER_KEY = 4;

  private final Run run;
  private final DemoPlan plan;
  private final ClientHistory history = new ClientHistory();
  private final LoadMeter meter = new LoadMeter();
  private final Load load;
  private long began;

  /** The clients use keys of that kind. They may share a session, which must ignore close. */
  DemoLoad(Run run, DemoPlan plan, Kind kind, Supplier<Session> sessions) {
    this.run = run;
    this.plan = plan;
    int width = Math.max(Math.max(LEAST_KEYS, plan.groups()), plan.clients() / CLIENTS_PER_KEY);
    long meanPause = TimeUnit.SECONDS.toMillis(plan.seconds()) * plan.clients() / MAX_OPERATIONS;
    ClientContext context = new ClientContext(
        new KeyRing(List.of(kind), width), history, meter, 2 * ((int) meanPause + 1));
    List<Session> all =
        Stream.generate(sessions).limit(Math.min(MAX_SESSIONS, plan.clients())).toList();
    this.load = new Load(plan.clients(), (number, end) ->
        new LoadClient(number, false, all.get(number % all.size()), context, end, number), meter);
  }

  /** Starts the clients, and tells the user what they do. */
  void begin(String what) {
    began = System.nanoTime();
    run.own(load::stop);
    load.start();
    run.say(plan.clients() + " clients " + what + ", all recorded");
  }

  /** Lets the clients work for this time. */
  void pass(String what, long millis) throws InterruptedException {
    long from = System.nanoTime();
    while (Run.millisSince(from) < millis) {
      Wait.pause(TICK_MILLIS);
      long done = history.size();
      run.show("%s: %,d operations answered, %,.0f/s"
          .formatted(what, done, done / Run.secondsSince(began)));
    }
  }

  /** What the clients have observed until now. */
  Observations observed() {
    return new Observations(history.operations(), began, System.nanoTime());
  }

  /** Ends the clients, and returns a report without checks. */
  DemoReport end() throws InterruptedException {
    run.show("waiting for the last answers");
    load.stop();
    run.say("clients have ended; checking every replica");
    run.show("checking the replicas and the history");
    return new DemoReport(plan, observed(), meter.next());
  }
}
