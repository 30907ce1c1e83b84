package io.synod.tools.bench.peers;

import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Deployment;
import io.synod.tools.load.StolenTime;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Fork;
import io.synod.tools.scenario.Run;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The process that measures one system under several loads and sends one row for each: {@code
 * OneSystem NAME NODES MILLIS DIRECTORY DURABLE DEPLOYMENT OUTSTANDINGxPAYLOAD...}.
 */
public final class OneSystem {
  /** The JVM needs some 15 seconds to compile the code of a system completely. */
  private static final long WARM_UP_MILLIS = 30_000;
  private static final long SETTLE_MILLIS = 1_000;
  private static final int APPLY_SECONDS = 60;
  static final int ATTEMPTS = 3;
  /** The only value of the only row, if the system cannot be measured. */
  static final String LEFT_OUT = "left out";

  private final ComparedSystem system;
  private final Setup setup;
  private long answered;

  private OneSystem(ComparedSystem system, Setup setup) {
    this.system = system;
    this.setup = setup;
  }

  public static void main(String[] args) {
    Fork.runAndExit(Path.of(args[3]), run -> measureAll(run, args));
  }

  private static void measureAll(Run run, String[] args) throws Exception {
    int nodes = Integer.parseInt(args[1]);
    long millis = Long.parseLong(args[2]);
    long warmUp = ClosedLoop.isTrial(millis) ? 0 : WARM_UP_MILLIS;
    List<Load> loads = Stream.of(args).skip(6).map(Load::of).toList();
    Setup setup = new Setup(
        nodes, run.directory(), Boolean.parseBoolean(args[4]), Deployment.of(args[5]));
    ComparedSystem.Provider provider = provider(args[0]);
    Optional<String> lacks = provider.lacks(setup.deployment());
    if (lacks.isPresent()) {
      Fork.send(new Row().put(LEFT_OUT, lacks.get()));
      return;
    }
    try (Wiring wiring = setup.deployment().wire(nodes, setup.directory());
        ComparedSystem system = provider.start(setup, wiring)) {
      OneSystem one = new OneSystem(system, setup);
      for (Load load : loads) {
        new ClosedLoop(system::submit, load.outstanding(), load.payload())
            .thinking(setup.deployment().think()).run(warmUp / loads.size(), 0);
      }
      for (Load load : loads) {
        Row measured = one.measure(load, millis);
        one.awaitEqual();
        Fork.send(measured);
      }
    }
  }

  /** The name may end with a version. */
  private static ComparedSystem.Provider provider(String name) {
    return Stream.concat(Stream.of(new SynodSystem.Offer()),
            ServiceLoader.load(ComparedSystem.Provider.class).stream()
                .map(ServiceLoader.Provider::get))
        .filter(offer -> name.startsWith(offer.name())).findFirst().orElseThrow();
  }

  /** The least disturbed attempt, whatever its result is. */
  private Row measure(Load load, long millis) throws InterruptedException {
    Row best = run(load, millis);
    for (int i = 1; i < ATTEMPTS && best.number("stolen") > StolenTime.MAX_PERCENT; i++) {
      Row next = run(load, millis);
      best = next.number("stolen") < best.number("stolen") ? next : best;
    }
    return best;
  }

  private Row run(Load load, long millis) throws InterruptedException {
    try (ClosedLoop loop = new ClosedLoop(system::submit, load.outstanding(), load.payload())
        .thinking(setup.deployment().think()).begin()) {
      answered += loop.measure(Math.min(millis, SETTLE_MILLIS)).nanos().getTotalCount();
      StolenTime before = StolenTime.now();
      ClosedLoop.Stretch measured = loop.sample(millis);
      answered += measured.nanos().getTotalCount();
      return new Row().put("stolen", StolenTime.now().percentSince(before))
          .put("throughput", measured.throughput()).put("p50", measured.micros(50))
          .put("p99", measured.micros(99)).put("p999", measured.micros(99.9))
          .put("cpu", measured.cpuMicrosPerCommand()).put("failed", measured.failed());
    }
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
