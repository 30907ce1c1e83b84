package io.synod.tools.bench.redis;

import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.Progress;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code redis-benchmark} against the leader, and in turn against Redis. Blocks. */
public record RedisBench(BenchPlan plan, Progress progress) {
  static final String REDIS = "redis";
  private static final long HEAP_BYTES = 1L << 30;
  /** The program takes no time, so the last speed says how many requests fill one. */
  private static final double FIRST_PER_SECOND = 1_000;
  private static final Duration LATE = Duration.ofMinutes(2);
  private static final Pattern RESULT = Pattern.compile("(?m)^\"SET\",\"([\\d.]+)\"");

  public RedisReport run(boolean withRedis) throws IOException, InterruptedException {
    start("redis-benchmark", "--version").close();
    if (!withRedis) {
      return measure(Map.of());
    }
    int port = NodeAddresses.free(1).get(0).redis().port();
    try (ServerProcess redis = start("redis-server", "--bind", "127.0.0.1", "--port", "" + port,
        "--save", "", "--appendonly", plan.durable() ? "yes" : "no", "--appendfsync", "always")) {
      Wait.until(LATE, 10, () -> !redis.isAlive() || redis.out().contains("Ready to accept"));
      if (!redis.isAlive()) {
        throw CommandFailedException.failed("redis-server has ended: " + redis.out() + redis.err());
      }
      return measure(Map.of(REDIS, port));
    }
  }

  private RedisReport measure(Map<String, Integer> others)
      throws IOException, InterruptedException {
    progress.show("starting " + plan.nodes() + " servers");
    try (ServerCluster cluster =
        ServerCluster.start(plan.nodes(), 0, plan.directory(), plan.keys(), HEAP_BYTES)) {
      int leader = cluster.addresses(cluster.awaitLeader()).redis().port();
      Map<String, Integer> ports = new LinkedHashMap<>(Map.of(plan.system(), leader));
      ports.putAll(others);
      progress.show("warming up");
      double speed = FIRST_PER_SECOND;
      // All processes compile on the same processors.
      for (long i = 0; i < 2 * plan.compileMillis() / 1_000 / plan.seconds(); i++) {
        speed = throughput(leader, speed);
      }
      Map<String, List<Double>> rounds = new LinkedHashMap<>();
      for (int round = 1; round <= plan.rounds(); round++) {
        for (Map.Entry<String, Integer> system : ports.entrySet()) {
          progress.show("round " + round + ": " + system.getKey());
          rounds.computeIfAbsent(system.getKey(), name -> new ArrayList<>())
              .add(throughput(system.getValue(), speed));
        }
      }
      return new RedisReport(plan, rounds);
    }
  }

  private double throughput(int port, double expected) throws InterruptedException {
    int clients = plan.outstanding().get(0);
    try (ServerProcess load = start("redis-benchmark", "-h", "127.0.0.1", "-p", "" + port, "--csv",
        "-t", "set", "-c", "" + clients, "-d", "" + plan.payload(),
        "-n", "" + Math.max(clients, (int) (expected * plan.seconds())))) {
      Optional<Integer> code = load.exitCode(LATE.plusSeconds(10L * plan.seconds()).toMillis());
      Matcher result = RESULT.matcher(load.out());
      if (!code.equals(Optional.of(0)) || !result.find()) {
        throw CommandFailedException.failed("redis-benchmark has no result: " + load.err());
      }
      return Double.parseDouble(result.group(1));
    }
  }

  private ServerProcess start(String... command) {
    try {
      return ServerProcess.start(plan.directory(), List.of(command), Map.of());
    } catch (UncheckedIOException e) {
      throw CommandFailedException.usage(
          "--via redis needs " + command[0] + " on the PATH: " + e.getCause().getMessage(), e);
    }
  }
}
