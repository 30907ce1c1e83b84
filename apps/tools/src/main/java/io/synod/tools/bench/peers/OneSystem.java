package io.synod.tools.bench.peers;

import io.synod.server.cli.JsonLine;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Deployment;
import io.synod.tools.load.StolenTime;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The process that measures one system under several loads and prints one line for each: {@code
 * OneSystem NAME NODES SECONDS DIRECTORY DURABLE DEPLOYMENT OUTSTANDINGxPAYLOAD...}.
 */
public final class OneSystem {
  /** The JVM needs some 15 seconds to compile the code of a system completely. */
  private static final long WARM_UP_MILLIS = 18_000;
  private static final long SETTLE_MILLIS = 1_000;
  private static final int APPLY_SECONDS = 60;
  static final int ATTEMPTS = 3;
  /** Begins the only line if the system cannot be measured. */
  static final String LEFT_OUT = "left out: ";

  private final ComparedSystem system;
  private final Setup setup;
  private final ScheduledExecutorService later = ClosedLoop.retries();
  private long answered;

  private OneSystem(ComparedSystem system, Setup setup) {
    this.system = system;
    this.setup = setup;
  }

  /** Ends the process explicitly, because libraries may leave threads. */
  public static void main(String[] args) throws Exception {
    NodeLogs.errorsOnly();
    int nodes = Integer.parseInt(args[1]);
    long millis = TimeUnit.SECONDS.toMillis(Integer.parseInt(args[2]));
    List<Load> loads = Stream.of(args).skip(6).map(Load::of).toList();
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    Setup setup = new Setup(
        nodes, Path.of(args[3]), Boolean.parseBoolean(args[4]), Deployment.of(args[5]));
    ComparedSystem.Provider provider = provider(args[0]);
    Optional<String> lacks = provider.lacks(setup.deployment());
    if (lacks.isPresent()) {
      out.println(LEFT_OUT + lacks.get());
      return;
    }
    try (Wiring wiring = setup.deployment().wire(nodes, setup.directory());
        ComparedSystem system = provider.start(setup, wiring)) {
      OneSystem one = new OneSystem(system, setup);
      for (Load load : loads) {
        one.run(load, WARM_UP_MILLIS / loads.size());
      }
      for (Load load : loads) {
        Sample measured = one.measure(load, millis);
        one.awaitEqual();
        new JsonLine().put("sample", measured).print(out);
      }
    }
    System.exit(0);
  }

  private static ComparedSystem.Provider provider(String name) {
    return Stream.concat(Stream.of(new SynodSystem.Offer()),
            ServiceLoader.load(ComparedSystem.Provider.class).stream()
                .map(ServiceLoader.Provider::get))
        .filter(offer -> offer.name().equals(name)).findFirst().orElseThrow();
  }

  /** The least disturbed attempt, whatever its result is. */
  private Sample measure(Load load, long millis) throws InterruptedException {
    Sample best = run(load, millis);
    for (int i = 1; i < ATTEMPTS && best.stolenPercent() > StolenTime.MAX_PERCENT; i++) {
      Sample next = run(load, millis);
      best = next.stolenPercent() < best.stolenPercent() ? next : best;
    }
    return best;
  }

  private Sample run(Load load, long millis) throws InterruptedException {
    ClosedLoop loop = new ClosedLoop(system::submit, load.outstanding(), load.payload(), later)
        .thinking(setup.deployment().think());
    loop.begin();
    answered += loop.measure(SETTLE_MILLIS).nanos().getTotalCount();
    StolenTime before = StolenTime.now();
    ClosedLoop.Stretch measured = loop.measure(millis);
    double stolen = StolenTime.now().percentSince(before);
    answered += measured.nanos().getTotalCount();
    loop.end();
    return Sample.of(measured, stolen);
  }

  /**
   * Waits until every replica has applied all answered commands, and all replicas the same number.
   */
  private void awaitEqual() throws InterruptedException {
    Predicate<List<Long>> equal =
        counts -> counts.stream().distinct().count() == 1 && counts.get(0) >= answered;
    List<Long> applied = Wait.until(Duration.ofSeconds(APPLY_SECONDS), 10, this::applied, equal);
    if (!equal.test(applied)) {
      throw new IllegalStateException("the replicas have applied " + applied + " commands, but "
          + answered + " were answered");
    }
  }

  private List<Long> applied() {
    return IntStream.range(0, setup.nodes()).mapToObj(system::applied).toList();
  }
}
