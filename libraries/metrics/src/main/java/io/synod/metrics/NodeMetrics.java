package io.synod.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.node.NodeResources;
import io.synod.api.node.NodeStatus;
import io.synod.api.node.ProcessCounts;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Registers the measurements of a node with Micrometer. Pass it to {@code NodeBuilder.observer},
 * and call {@link #watch} when the node has started. docs/metrics.md lists all meters.
 * Thread-safe.
 *
 * <p>Gauges show the state of the node, which is at most a second old unless the node is too busy
 * to answer. A node that has stopped has no values, except that it has a {@linkplain Health
 * problem}.
 */
public final class NodeMetrics implements NodeObserver {
  static final String DIVERGENCE =
      "1 if results of replicas differ, 2 if states do, 3 if a majority has another state";
  static final String MACHINE_LAG = "how long the oldest call has waited for the state machine";
  static final String MACHINE_BACKLOG = "decided commands that wait for the state machine";
  private static final long TIMEOUT_MILLIS = 100;
  private static final String STAGE = "stage";
  private static final String PEER = "peer";

  private final MeterRegistry registry;
  private final Timer queue;
  private final Timer batch;
  private final Timer disk;
  private final Timer network;
  private final Timer apply;
  private final Timer force;
  private final Map<NodeId, Timer> trips = new ConcurrentHashMap<>();
  private final Map<NodeId, Gauge> lags = new ConcurrentHashMap<>();
  private final Refresh refresh = new Refresh(this::update, TIMEOUT_MILLIS);
  private final AtomicBoolean showsCluster = new AtomicBoolean();
  private volatile double snapshotBytes;
  private volatile Node node;
  private volatile ReplicaReading state;
  private volatile Health health = Health.failing("the node has not answered yet");

  /** Registers the meters that need no running node. */
  public NodeMetrics(MeterRegistry registry) {
    this(registry, true);
  }

  /** The replicas of a host write several snapshots at once. */
  NodeMetrics(MeterRegistry registry, boolean showsSnapshot) {
    this.registry = registry;
    this.queue = stage("queue");
    this.batch = stage("batch");
    this.disk = stage("disk");
    this.network = stage("network");
    this.apply = stage("apply");
    this.force = histogram("synod.journal.force", "time to fsync the journal")
        .register(registry);
    for (LeaderChange reason : LeaderChange.values()) {
      registry.counter("synod.leader.changes", "reason", label(reason));
    }
    if (showsSnapshot) {
      Gauge.builder("synod.snapshot.progress", this, metrics -> metrics.snapshotBytes)
          .description("bytes that the running snapshot has written; 0 if none is running")
          .baseUnit(BaseUnits.BYTES).register(registry);
    }
  }

  private Timer stage(String name) {
    return histogram("synod.command.stage", "time that sampled commands spend in each stage")
        .tag(STAGE, name).register(registry);
  }

  private static Timer.Builder histogram(String name, String description) {
    return Timer.builder(name).description(description).publishPercentileHistogram()
        .minimumExpectedValue(Duration.ofNanos(10_000))
        .maximumExpectedValue(Duration.ofSeconds(10));
  }

  /** Registers the meters that show the state of this node. Call it once. */
  public void watch(Node started) {
    watch(started, () -> Health.GOOD);
  }

  /**
   * The same for a process whose readiness depends on more than its node.
   *
   * @param surroundings the health of the other parts; asked at each scrape, and must not block
   */
  public void watch(Node started, Supplier<Health> surroundings) {
    node = started;
    gauge("synod.leading", "1 if this node leads", s -> bit(s.node().leading()));
    gauge("synod.leader.known", "1 if this node knows a leader",
        s -> bit(s.node().leader().isPresent()));
    gauge("synod.voting", "1 if this node has a vote and answers", s -> bit(s.node().voting()));
    gauge("synod.divergence", DIVERGENCE, s -> s.node().divergence().ordinal());
    gauge("synod.snapshot.problem", "1 if a snapshot that is due does not exist",
        s -> bit(s.node().snapshotProblem().isPresent()));
    gauge("synod.log.decided", "last instance that this node knows as decided",
        s -> s.node().decided().number());
    gauge("synod.log.applied", "last instance that the state machine has applied",
        s -> s.node().applied().number());
    gauge("synod.log.snapshot", "last instance of the newest snapshot",
        s -> s.node().snapshot().number());
    gauge("synod.commands.waiting", "commands submitted here that have no outcome yet",
        s -> s.node().pendingCommands());
    gauge("synod.machine.lag.seconds", MACHINE_LAG, s -> lagSeconds(s.node()));
    gauge("synod.machine.backlog.bytes", MACHINE_BACKLOG, s -> s.node().backlog().bytes());
    gauge("synod.members", "members of the active configuration",
        s -> s.node().configuration().members().size());
    gauge("synod.members.silent", "members that should report to this node, and do not",
        ReplicaReading::silentMembers);
    gauge("synod.era", "number of the active configuration", s -> s.node().era().number());
    NodeResources resources = started.resources();
    HealthGauges.register(
        registry, () -> health().and(surroundings.get()), () -> recent().map(any -> resources));
    TrafficMeters.register(registry, ProcessCounts.of(resources));
    new OpenWorkGauges(registry, () -> recent().flatMap(ReplicaReading::work)).register();
    update();
  }

  private void gauge(String name, String description, ToDoubleFunction<ReplicaReading> value) {
    Gauge.builder(name, this, metrics -> metrics.read(value)).description(description)
        .register(registry);
  }

  private double read(ToDoubleFunction<ReplicaReading> value) {
    return recent().map(value::applyAsDouble).orElse(Double.NaN);
  }

  private Health health() {
    refresh.ifOld();
    return health;
  }

  private Optional<ReplicaReading> recent() {
    refresh.ifOld();
    return Optional.ofNullable(state);
  }

  static double lagSeconds(NodeStatus status) {
    return status.backlog().lag().toNanos() / 1e9;
  }

  private static double bit(boolean yes) {
    return yes ? 1 : 0;
  }

  /**
   * Asks the node for its current state. The stage completes when gauges show it, and fails if the
   * node is stopped.
   */
  public CompletionStage<Void> update() {
    CompletionStage<NodeStatus> status = node.status();
    return Health.of(status).thenAccept(answer -> health = answer)
        .thenAcceptBoth(ReplicaReading.of(node, status), (done, reading) -> show(reading))
        .whenComplete((done, failure) -> state = failure == null ? state : null);
  }

  private void show(ReplicaReading reading) {
    state = reading;
    refresh.renewed();
    showCluster(reading.node().clusterId());
    reading.members().memberStatuses().stream().map(MemberStatus::id)
        .filter(id -> !id.equals(reading.node().node()))
        .forEach(id -> lags.computeIfAbsent(id, this::lag));
  }

  /** Lets alerts tell clusters apart. A process learns its id once, perhaps after its start. */
  void showCluster(ClusterId id) {
    if (id.isKnown() && showsCluster.compareAndSet(false, true)) {
      Gauge.builder("synod.cluster.member", () -> 1).tag("cluster_id", id.toString())
          .description("always 1; the label names the cluster").register(registry);
    }
  }

  private Gauge lag(NodeId id) {
    return Gauge.builder("synod.peer.lag", this,
            metrics -> metrics.read(s -> s.lag(id::equals).orElse(Double.NaN)))
        .description("instances that another member is behind, as the leader knows")
        .tag(PEER, id.name()).register(registry);
  }

  @Override
  public void command(CommandTimes times) {
    queue.record(times.queueNanos(), TimeUnit.NANOSECONDS);
    batch.record(times.batchNanos(), TimeUnit.NANOSECONDS);
    disk.record(times.diskNanos(), TimeUnit.NANOSECONDS);
    network.record(times.networkNanos(), TimeUnit.NANOSECONDS);
    apply.record(times.applyNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void forced(long nanos) {
    force.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void roundTrip(NodeId peer, long nanos) {
    trips.computeIfAbsent(peer, id -> Timer.builder("synod.peer.round.trip")
        .description("time until another node answers, about once a second")
        .tag(PEER, id.name()).register(registry)).record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void leaderChanged(NodeId leader, LeaderChange reason) {
    registry.counter("synod.leader.changes", "reason", label(reason)).increment();
  }

  @Override
  public void passiveAcceptorUsed(NodeId acceptor, boolean answered) {
    registry.counter("synod.passive.requests", "acceptor", acceptor.name(),
        "result", answered ? "answered" : "failed").increment();
  }

  private static String label(LeaderChange reason) {
    return reason.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public void snapshot(long bytes, boolean done) {
    snapshotBytes = done ? 0 : bytes;
  }
}
