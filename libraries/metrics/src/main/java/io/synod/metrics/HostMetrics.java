package io.synod.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.Host;
import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.NodeObserver;
import io.synod.api.node.NodeObserver.CommandTimes;
import io.synod.api.node.NodeObserver.LeaderChange;
import io.synod.api.node.NodeResources;
import io.synod.api.node.NodeStatus;
import io.synod.api.node.ProcessCounts;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Registers the measurements of a host with Micrometer. Pass it to {@code HostBuilder.observer},
 * and call {@link #watch} when the host has started. No series names a group, so their number does
 * not grow with the groups. docs/metrics.md lists all meters. Thread-safe.
 *
 * <p>A gauge whose value is older than a second asks the host, and blocks for up to a second. A
 * host that has stopped or does not answer has no values, except that it has a problem.
 */
public final class HostMetrics implements NodeObserver {
  private static final long WAIT_MILLIS = 1_000;

  private final MeterRegistry registry;
  private final NodeMetrics replicas;
  private final MultiGauge lags;
  private final Refresh refresh = new Refresh(this::update, WAIT_MILLIS);
  private volatile Host host;
  private volatile Optional<HostReading> shown = Optional.empty();

  /** Registers the meters that need no running host. */
  public HostMetrics(MeterRegistry registry) {
    this.registry = registry;
    this.replicas = new NodeMetrics(registry, false);
    this.lags = MultiGauge.builder("synod.peer.lag").description(
        "instances that a replica at that host is behind, at most, in the groups that this host"
            + " leads")
        .register(registry);
  }

  /** Registers the meters that show the state of this host. Call it once. */
  public void watch(Host started) {
    watch(started, () -> Health.GOOD);
  }

  /**
   * The same for a process whose readiness depends on more than its host.
   *
   * @param surroundings the health of the other parts; asked at each scrape, and must not block
   */
  public void watch(Host started, Supplier<Health> surroundings) {
    host = started;
    watchCluster();
    watchReplicas();
    NodeResources resources = started.resources();
    HealthGauges.register(registry, () -> recent().map(now -> now.overview().health())
        .orElse(Health.failing("the host does not answer")).and(surroundings.get()),
        () -> recent().map(any -> resources));
    ProcessCounts counts = ProcessCounts.of(resources);
    TrafficMeters.register(registry, counts);
    Gauge.builder("synod.log.decided", () -> counts.sum(ProcessCounts.Sum.DECIDED))
        .description("instances that the replicas have learned since this host started")
        .register(registry);
    Gauge.builder("synod.snapshot.progress", () -> counts.sum(ProcessCounts.Sum.SNAPSHOT_BYTES))
        .description("bytes that the running snapshots have written").baseUnit(BaseUnits.BYTES)
        .register(registry);
    new OpenWorkGauges(registry, () -> recent().flatMap(HostReading::work)).register();
  }

  private void watchCluster() {
    for (GroupStatus.Health health : GroupStatus.Health.values()) {
      gauge("synod.groups", "groups of the cluster", groups(group -> group.health() == health),
          "health", health.name().toLowerCase(Locale.ROOT));
    }
    gauge("synod.groups.moving", "groups whose replicas are being moved",
        groups(group -> group.info().moving()));
    gauge("synod.groups.resting", "groups that are quiescent", groups(GroupStatus::resting));
    gauge("synod.hosts", "hosts of the cluster", hosts(HostInfo::live), "state", "up");
    gauge("synod.hosts", "hosts of the cluster", hosts(peer -> !peer.live()), "state", "down");
    gauge("synod.hosts.unready", "hosts that are up, and say that they are not ready",
        hosts(peer -> !peer.health().isReady()));
    gauge("synod.hosts.draining", "hosts that are drained", hosts(HostInfo::draining));
    gauge("synod.master.available", "1 if the placement service has a quorum",
        now -> now.overview().hasMaster() ? 1 : 0);
  }

  private static Function<HostReading, Number> groups(Predicate<GroupStatus> which) {
    return now -> now.overview().countGroups(which);
  }

  private static Function<HostReading, Number> hosts(Predicate<HostInfo> which) {
    return now -> now.overview().countHosts(which);
  }

  private void watchReplicas() {
    gauge("synod.host.copies", "replicas at this host",
        now -> now.overview().replicasAt(now.self()));
    gauge("synod.host.leading", "groups that this host leads",
        now -> now.overview().ledBy(now.self()));
    gauge("synod.leading", "1 if this host leads a group",
        now -> Math.min(1, now.overview().ledBy(now.self())));
    gauge("synod.leader.known", "0 if this host knows a working leader of no group",
        now -> now.knowsLeader() ? 1 : 0);
    gauge("synod.divergence", NodeMetrics.DIVERGENCE,
        now -> now.nodes().mapToInt(node -> node.divergence().ordinal()).max().orElse(0));
    gauge("synod.snapshot.problem", "1 if a snapshot that is due does not exist",
        now -> now.nodes().anyMatch(node -> node.snapshotProblem().isPresent()) ? 1 : 0);
    gauge("synod.commands.waiting", "commands submitted here that have no outcome yet",
        now -> now.nodes().mapToLong(NodeStatus::pendingCommands).sum());
    gauge("synod.machine.lag.seconds", NodeMetrics.MACHINE_LAG,
        now -> now.nodes().mapToDouble(NodeMetrics::lagSeconds).max().orElse(0));
    gauge("synod.machine.backlog.bytes", NodeMetrics.MACHINE_BACKLOG,
        now -> now.nodes().mapToLong(node -> node.backlog().bytes()).sum());
  }

  private void gauge(String name, String meaning, Function<HostReading, Number> value,
      String... tags) {
    Gauge.builder(name, () -> recent().map(value).orElse(Double.NaN))
        .description(meaning).tags(tags).register(registry);
  }

  private Optional<HostReading> recent() {
    refresh.ifOld();
    return shown;
  }

  /**
   * Asks the host for its current state. The stage completes when gauges show it, and fails if the
   * host has stopped or does not answer.
   */
  public CompletionStage<Void> update() {
    return update(host.overview().toCompletableFuture().copy()
        .orTimeout(Overview.ANSWER_SECONDS, TimeUnit.SECONDS));
  }

  /** The same with an overview that the program has asked for anyway. */
  public CompletionStage<Void> update(CompletionStage<Overview> overview) {
    return overview.thenCompose(cluster -> HostReading.of(host, cluster))
        .whenComplete((now, failure) -> show(Optional.ofNullable(now))).thenAccept(now -> {});
  }

  private synchronized void show(Optional<HostReading> reading) {
    shown = reading;
    refresh.renewed();
    replicas.showCluster(ProcessCounts.of(host.resources()).hostsId());
    lags.register(reading.stream().<MultiGauge.Row<?>>flatMap(now -> now.overview().hosts().stream()
        .filter(peer -> !peer.name().equals(now.self()))
        .map(peer -> MultiGauge.Row.of(Tags.of("peer", peer.name().name()), now.lag(peer))))
        .toList(), true);
  }

  @Override
  public void command(CommandTimes times) {
    replicas.command(times);
  }

  @Override
  public void forced(long nanos) {
    replicas.forced(nanos);
  }

  @Override
  public void roundTrip(NodeId peer, long nanos) {
    replicas.roundTrip(HostReading.hostOf(peer), nanos);
  }

  @Override
  public void leaderChanged(NodeId leader, LeaderChange reason) {
    replicas.leaderChanged(leader, reason);
  }
}
