package io.synod.integration.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.Host;
import io.synod.api.host.Overview;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.examples.embedding.Counter;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.HostCluster;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Five hosts with counters, and assertions about them. Hosts are numbered from 1. */
final class CounterHosts implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(60);

  final Map<String, String> keys = new TreeMap<>(Map.of("synod.storage.file.segment", "256K"));
  volatile Function<GroupId, StateMachine> machines = group -> new Counter();
  /** For the hosts that start next. */
  volatile UnaryOperator<HostBuilder> options = builder -> builder;
  private final HostCluster cluster;

  CounterHosts(Path directory) {
    this(directory, 3);
  }

  CounterHosts(Path directory, int founders) {
    cluster = new HostCluster(directory, 5, founders, own -> {
      HostBuilder builder = Synod.host().machines(group -> machines.apply(group));
      own.forEach(builder::set);
      keys.forEach(builder::set);
      return options.apply(builder).start();
    });
  }

  static NodeId name(int host) {
    return HostCluster.name(host - 1);
  }

  static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  Path data(int host) {
    return cluster.data(host - 1);
  }

  void start(int... hosts) throws Exception {
    for (int host : hosts) {
      cluster.start(host - 1);
    }
  }

  void stop(int... hosts) {
    IntStream.of(hosts).forEach(host -> cluster.stop(host - 1));
  }

  Host host(int host) {
    return cluster.node(host - 1);
  }

  Host any() {
    return cluster.contact();
  }

  /** The groups g0, g1, … with these variants. */
  List<String> create(String... variants) {
    return IntStream.range(0, variants.length)
        .mapToObj(i -> any().create(GroupSpec.named("g" + i).variant(variants[i]))).toList()
        .stream().map(created -> join(created).name()).toList();
  }

  /** At the first running host that should have a copy with state. */
  Node replica(String group) {
    return await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> any().group(group).stream()
        .flatMap(info -> info.hosts().stream()).map(cluster::host).filter(Objects::nonNull)
        .map(host -> join(host.replica(group)))
        .filter(found -> found.filter(CounterHosts::isAuxiliary).isEmpty()).findFirst()
        .flatMap(found -> found), Optional::isPresent).orElseThrow();
  }

  private static boolean isAuxiliary(Node replica) {
    var status = join(replica.status());
    return status.configuration().isAuxiliary(status.node());
  }

  /** Adds one to each counter. */
  void assertCountTo(long expected, List<String> groups) {
    List<CompletionStage<Outcome>> outcomes =
        groups.stream().map(group -> replica(group).submit(new byte[0])).toList();
    for (int i = 0; i < groups.size(); i++) {
      assertThat(join(outcomes.get(i))).as(groups.get(i)).isInstanceOfSatisfying(
          Outcome.Applied.class,
          applied -> assertThat(ByteBuffer.wrap(applied.result()).getLong()).isEqualTo(expected));
    }
  }

  Overview until(Predicate<Overview> condition) {
    return await().atMost(PATIENCE).until(() -> join(any().overview()), condition);
  }

  Overview untilAll(Predicate<GroupStatus> condition) {
    return until(all -> all.groups().stream().allMatch(condition)
        && all.master().filter(condition).isPresent());
  }

  static boolean isWhole(GroupStatus group) {
    return group.health() == GroupStatus.Health.HEALTHY && !group.info().moving();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
