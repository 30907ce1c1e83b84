package io.synod.runtime.host;

import io.synod.api.host.GroupId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.ProcessCounts;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.callbacks.CallbackExecutor;
import io.synod.codec.KryoCodec;
import io.synod.host.ReplicaPlan;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.host.store.DiskShare;
import io.synod.runtime.host.store.HostStore;
import io.synod.runtime.node.GroupBackup;
import io.synod.runtime.node.HostedNode;
import io.synod.runtime.node.io.Commons;
import io.synod.runtime.node.io.HostBudget;
import io.synod.runtime.node.io.NodeBudget;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.loop.LoopPool;
import io.synod.runtime.node.monitor.CertificateWatch;
import io.synod.runtime.node.monitor.HeapWatch;
import io.synod.runtime.node.monitor.MachineSpace;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.runtime.node.monitor.StateHeap;
import io.synod.runtime.store.Stores;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** What the replicas of a host share, and where each gets what is its own. Thread-safe. */
final class ReplicaParts implements HostedNode.Parts, AutoCloseable {
  private static final int BACKGROUND_THREADS = 4;
  private static final long SPARE_SECONDS = 10;
  private static final long REVIEW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  /** Fewer than a single node remembers, because each costs every replica 16 bytes. */
  private static final int MEASURED_INSTANCES = 256;

  private final HostInputs inputs;
  private final HostStore store;
  private final ClusterAccess client;
  private final GroupConfigs configs;
  private final GroupShapes shapes;
  private final long queueBytes;
  private final LoopPool pool;
  private final CallbackExecutor callbacks;
  private final CertificateWatch certificate;
  private final Executor background;
  private final Executor surveys;
  private final ThreadLocal<KryoCodec> codecs;
  private final SecureRandom random = new SecureRandom();
  private final HeapWatch heap = MachineSpace.heapWatch();
  private final StateHeap.OfHost states = StateHeap.open();
  private final ProcessCounts counts = new ProcessCounts();
  private final HostBudget budget;
  /** When the last review of the budget has ended; empty while one runs. */
  private volatile OptionalLong reviewed = OptionalLong.of(System.nanoTime() - REVIEW_NANOS);
  private final WarningBudget warnings;
  private final Map<Long, GroupBackup> backups = new ConcurrentHashMap<>();
  private final Set<GroupId> unrestored = ConcurrentHashMap.newKeySet();

  ReplicaParts(NodeConfig config, HostInputs inputs, HostStore store, ClusterAccess client,
      EventLoop host) {
    String name = "synod-" + config.node();
    this.inputs = inputs;
    this.store = store;
    this.client = client;
    this.configs = new GroupConfigs(inputs.assembly());
    this.shapes = new GroupShapes(inputs.assembly(), configs);
    this.queueBytes = HeapShare.limited(config).get(RuntimeSettings.QUEUE_BYTES);
    this.certificate = new CertificateWatch(config);
    this.warnings = new WarningBudget(config.node());
    this.pool = new LoopPool(name, host);
    this.callbacks = new CallbackExecutor("host " + config.node(), name, inputs.executor());
    this.background = spareThreads(BACKGROUND_THREADS, name + "-files");
    this.surveys = spareThreads(1, name + "-surveys");
    this.codecs = ThreadLocal.withInitial(KryoCodec::new);
    this.budget = new HostBudget(
        config, store.whole(), store.journalBytes(), DiskShare.of(config.data()).ofLogFiles());
  }

  /** They end when they have no work. */
  private static Executor spareThreads(int count, String name) {
    ThreadPoolExecutor threads = new ThreadPoolExecutor(count, count, SPARE_SECONDS,
        TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
          Thread thread = new Thread(task, name);
          thread.setDaemon(true);
          return thread;
        });
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }

  /** Lets the budget follow the free heap and disk. For the host's loop, which must not block. */
  void reviewBudget() {
    OptionalLong last = reviewed;
    if (last.isPresent() && System.nanoTime() - last.getAsLong() >= REVIEW_NANOS) {
      reviewed = OptionalLong.empty();
      background.execute(() -> {
        try {
          store.roomLeft(budget.review());
        } finally {
          reviewed = OptionalLong.of(System.nanoTime());
        }
      });
    }
  }

  GroupConfigs configs() {
    return configs;
  }

  RandomGenerator random() {
    return random;
  }

  /** Of all replicas but that of the master. */
  ProcessCounts counts() {
    return counts;
  }

  HeapWatch heap() {
    return heap;
  }

  GroupShapes shapes() {
    return shapes;
  }

  /** The backups that wait for the first replica of their group, by the token of the group. */
  Map<Long, GroupBackup> backups() {
    return backups;
  }

  /** For work that blocks. Its threads end by themselves. */
  Executor background() {
    return background;
  }

  /** Apart from the files, because the status must answer while a disk is slow. */
  Executor surveys() {
    return surveys;
  }

  @Override
  public ClusterAccess client() {
    return client;
  }

  @Override
  public LoopPool pool() {
    return pool;
  }

  @Override
  public CallbackExecutor callbacks() {
    return callbacks;
  }

  @Override
  public CertificateWatch certificate() {
    return certificate;
  }

  @Override
  public HostBudget budget() {
    return budget;
  }

  @Override
  public StateHeap.OfHost states() {
    return states;
  }

  @Override
  public Commons commons(ReplicaPlan plan, NodeBudget own) {
    return new Commons(codecs::get, random, unused -> new Lane(background), own, heap,
        plan.group().isMaster() ? new ProcessCounts() : counts);
  }

  @Override
  public long journalBytes(ReplicaPlan plan) {
    return store.keptBytes(plan.copy().number());
  }

  @Override
  public long queueBytes() {
    return queueBytes;
  }

  @Override
  public boolean mayWarn() {
    return warnings.mayWarn();
  }

  @Override
  public HostedNode.Composition composition(ReplicaPlan plan) throws InvalidConfigurationException {
    return configs.of(plan.group(), plan.copy());
  }

  @Override
  public Optional<GroupBackup> backup(ReplicaPlan plan) {
    return Optional.ofNullable(backups.remove(plan.group().token()));
  }

  @Override
  public Set<GroupId> unrestored() {
    return unrestored;
  }

  @Override
  public StateMachine machine(ReplicaPlan plan) {
    return plan.master().orElseGet(() -> Objects.requireNonNull(
        inputs.machines().apply(plan.group().id()), "machines(…) has returned null"));
  }

  @Override
  public CompletableFuture<?> machineMayStart(ReplicaPlan plan) {
    return plan.group().isMaster() ? CompletableFuture.completedFuture(null)
        : Objects.requireNonNull(inputs.machinesStartAfter().apply(plan.group().id()),
            "machinesStartAfter(…) has returned null").toCompletableFuture();
  }

  @Override
  public Measurements measurements(ReplicaPlan plan) {
    return plan.group().isMaster() || inputs.observers().isEmpty() ? Measurements.NONE
        : new Measurements(inputs.observers().stream().map(factory -> Objects.requireNonNull(
            factory.apply(plan.group().id()), "observers(…) has returned null")).toList(),
            MEASURED_INSTANCES);
  }

  /** A variant without a disk keeps its votes in memory, also in a host that has a disk. */
  @Override
  public Storage storage(ReplicaPlan plan, NodeConfig config) throws StorageException {
    Plugins.StoragePlugin plugin = config.module(Slot.STORAGE, Plugins.StoragePlugin.class);
    if (!plugin.durable()) {
      return new Stores(plugin, config.cluster(), config.node(), config.settings())
          .open(config.data());
    }
    return store.replica(plan.copy().number(),
        new StoreIdentity(config.cluster(), config.node(), plan.incarnation()), plan.fresh());
  }

  @Override
  public void close() {
    states.close();
    pool.close();
    callbacks.close();
  }
}
