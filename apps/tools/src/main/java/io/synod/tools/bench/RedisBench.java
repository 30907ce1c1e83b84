package io.synod.tools.bench;

import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.cluster.ServerProcess;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Report;
import io.synod.tools.report.Samples;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code redis-benchmark} against the leader, and in turn against Redis. Blocks. */
record RedisBench(BenchPlan plan, boolean withRedis) {
  private static final String REDIS = "redis";
  private static final long HEAP_BYTES = 1L << 30;
  /** The program takes no time, so the last speed says how many requests fill one. */
  private static final double FIRST_PER_SECOND = 1_000;
  private static final Duration LATE = Duration.ofMinutes(2);
  private static final Pattern RESULT = Pattern.compile("(?m)^\"SET\",\"([\\d.]+)\"");

  Report measure(Run run) throws IOException, InterruptedException {
    start(run, "redis-benchmark", "--version").close();
    Map<String, Integer> others = withRedis ? Map.of(REDIS, startRedis(run)) : Map.of();
    ServerCluster cluster = run.servers(plan.nodes(), 0, plan.keys(), HEAP_BYTES);
    int leader = cluster.addresses(cluster.awaitLeader()).redis().port();
    Map<String, Integer> ports = new LinkedHashMap<>(Map.of(plan.system(), leader));
    ports.putAll(others);
    run.show("warming up");
    double speed = FIRST_PER_SECOND;
    // All processes compile on the same processors.
    for (long i = 0; i < 2 * plan.compileMillis() / plan.millis(); i++) {
      speed = throughput(run, leader, speed);
    }
    Samples rates = new Samples();
    for (int round = 1; round <= plan.rounds(); round++) {
      for (Map.Entry<String, Integer> system : ports.entrySet()) {
        run.show("round " + round + ": " + system.getKey());
        rates.add(system.getKey(), throughput(run, system.getValue(), speed));
      }
    }
    Report report = Report.of(rates.rows((system, rounds) ->
        plan.row(system, plan.outstanding().get(0), plan.payload())
            .put("throughput", "SET/s", Math.round(rates.median(system))).put("rounds", rounds)));
    if (withRedis) {
      report.line(Numbers.hundredths(rates.median(plan.system()) / rates.median(REDIS))
          + " times the throughput of Redis");
    }
    return report;
  }

  /** Returns its port. */
  private int startRedis(Run run) throws InterruptedException {
    int port = FreePorts.one();
    ServerProcess redis = run.own(start(run, "redis-server", "--bind", "127.0.0.1",
        "--port", "" + port, "--save", "", "--appendonly", plan.durable() ? "yes" : "no",
        "--appendfsync", "always"));
    Wait.until(LATE, 10, () -> !redis.isAlive() || redis.out().contains("Ready to accept"));
    if (!redis.isAlive()) {
      throw CommandFailedException.failed("redis-server has ended: " + redis.out() + redis.err());
    }
    return port;
  }

  private double throughput(Run run, int port, double expected) throws InterruptedException {
    int clients = plan.outstanding().get(0);
    try (ServerProcess load = start(run, "redis-benchmark", "-h", "127.0.0.1", "-p", "" + port,
        "--csv", "-t", "set", "-c", "" + clients, "-d", "" + plan.payload(),
        "-n", "" + Math.max(clients, (int) (expected * plan.seconds())))) {
      Optional<Integer> code = load.exitCode(LATE.plusSeconds(10L * plan.seconds()).toMillis());
      Matcher result = RESULT.matcher(load.out());
      if (!code.equals(Optional.of(0)) || !result.find()) {
        throw CommandFailedException.failed("redis-benchmark has no result: " + load.err());
      }
      return Double.parseDouble(result.group(1));
    }
  }

  private static ServerProcess start(Run run, String... command) {
    try {
      return ServerProcess.start(run.directory(), List.of(command), Map.of());
    } catch (UncheckedIOException e) {
      throw CommandFailedException.usage(
          "--via redis needs " + command[0] + " on the PATH: " + e.getCause().getMessage(), e);
    }
  }
}
