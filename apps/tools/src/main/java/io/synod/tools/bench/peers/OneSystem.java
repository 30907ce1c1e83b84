package io.synod.tools.bench.peers;

import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.Deployment;
import io.synod.tools.load.MachineDelays;
import io.synod.tools.load.Plateau;
import io.synod.tools.load.StolenTime;
import io.synod.tools.load.Stretch;
import io.synod.tools.load.Traffic;
import io.synod.tools.load.WarmUp;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Fork;
import io.synod.tools.scenario.Run;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The process that measures one system under several loads: {@code OneSystem NAME NODES MILLIS
 * DIRECTORY DURABLE DEPLOYMENT WARM_UP_MILLIS DELAYS LOAD...}.
 */
public final class OneSystem {
  static final int ATTEMPTS = 3;
  /** Its values say what a row is about. */
  static final String NEWS = "news";
  /** Runs the code for a command so often that the JVM soon compiles it. */
  static final Load FIRST_LOAD = Load.window(1_024, 128);
  /** Each further load has a quarter of the first one's time to become level. */
  private static final int FURTHER_DIVISOR = 4;
  private static final double NEARLY = 0.8;
  private static final int APPLY_SECONDS = 60;

  /** The kinds of rows that the process sends. */
  enum News {
    LEFT_OUT, SECOND, WARM, RESULT, DONE;

    Row row() {
      return new Row().put(NEWS, name());
    }
  }

  private final ComparedSystem system;
  private final Setup setup;
  private final Consumer<Row> out;
  private long answered;
  private double bestThroughput;

  OneSystem(ComparedSystem system, Setup setup, Consumer<Row> out) {
    this.system = system;
    this.setup = setup;
    this.out = out;
  }

  public static void main(String[] args) {
    Fork.runAndExit(Path.of(args[3]), run -> measureAll(run, args));
  }

  private static void measureAll(Run run, String[] args) throws Exception {
    int nodes = Integer.parseInt(args[1]);
    long millis = Long.parseLong(args[2]);
    long warmUpMillis = Long.parseLong(args[6]);
    List<Load> loads = Stream.of(args).skip(8).map(Load::of).toList();
    Setup setup = new Setup(nodes, run.directory(), Boolean.parseBoolean(args[4]),
        Deployment.of(args[5]), MachineDelays.of(args[7]));
    ComparedSystem.Provider provider = provider(args[0]);
    Optional<String> lacks = provider.lacks(setup.deployment());
    if (lacks.isPresent()) {
      Fork.send(News.LEFT_OUT.row().put("why", lacks.get()));
      return;
    }
    try (Wiring wiring = setup.deployment().wire(nodes, setup.directory());
        ComparedSystem system = provider.start(setup, wiring)) {
      new OneSystem(system, setup, Fork::send).measureEach(loads, warmUpMillis, millis);
    }
  }

  /** The name may end with a version. */
  private static ComparedSystem.Provider provider(String name) {
    return Stream.concat(Stream.of(new SynodSystem.Offer()),
            ServiceLoader.load(ComparedSystem.Provider.class).stream()
                .map(ServiceLoader.Provider::get))
        .filter(offer -> name.startsWith(offer.name())).findFirst().orElseThrow();
  }

  void measureEach(List<Load> loads, long warmUpMillis, long millis) throws InterruptedException {
    if (warmUpMillis > 0) {
      try (Traffic traffic = FIRST_LOAD.begin(system, Duration.ZERO)) {
        WarmUp first = warmUp(FIRST_LOAD, traffic, Plateau.ofNewJvm(), warmUpMillis);
        out.accept(with(first, News.WARM.row()).put("nearly", first.secondsUntil(NEARLY)));
      }
    }
    boolean overloaded = false;
    for (Load load : loads) {
      // A single stall also looks like an overload, so a rate that the system has reached is tried.
      if (overloaded && load.hasRate() && load.number() > bestThroughput) {
        continue;
      }
      Row result;
      try (Traffic traffic = load.begin(system, setup.deployment().think())) {
        WarmUp own = warmUp(load, traffic, Plateau.ofWarmJvm(), warmUpMillis / FURTHER_DIVISOR);
        result = with(own, leastDisturbed(traffic, millis)).put("load", load.text());
      }
      awaitEqual();
      out.accept(result);
      overloaded = result.is("overloaded");
    }
    out.accept(News.DONE.row());
  }

  private WarmUp warmUp(Load load, Traffic traffic, Plateau plateau, long mostMillis)
      throws InterruptedException {
    return WarmUp.of(traffic, plateau, mostMillis, second -> {
      note(second);
      out.accept(News.SECOND.row().put("load", load.text()).put("throughput", second.throughput()));
    });
  }

  private static Row with(WarmUp warmUp, Row row) {
    return row.put("warmUp", warmUp.seconds()).put("level", warmUp.level());
  }

  private void note(Stretch measured) {
    answered += measured.nanos().getTotalCount();
    bestThroughput = Math.max(bestThroughput, measured.throughput());
  }

  /** The choice does not depend on the result. */
  private Row leastDisturbed(Traffic traffic, long millis) throws InterruptedException {
    int attempts = Traffic.isTrial(millis) ? 1 : ATTEMPTS;
    Row best = attempt(traffic, millis);
    for (int i = 1; i < attempts && best.number("stolen") > StolenTime.MAX_PERCENT; i++) {
      Row next = attempt(traffic, millis);
      best = next.number("stolen") < best.number("stolen") ? next : best;
    }
    return best;
  }

  private Row attempt(Traffic traffic, long millis) throws InterruptedException {
    StolenTime before = StolenTime.now();
    Stretch measured = traffic.sample(millis);
    note(measured);
    return News.RESULT.row().put("stolen", StolenTime.now().percentSince(before))
        .put("throughput", measured.throughput()).put("p50", measured.micros(50))
        .put("p99", measured.micros(99)).put("p999", measured.micros(99.9))
        .put("cpu", measured.cpuMicrosPerCommand()).put("failed", measured.failed())
        .put("overloaded", traffic.overloads(measured));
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
