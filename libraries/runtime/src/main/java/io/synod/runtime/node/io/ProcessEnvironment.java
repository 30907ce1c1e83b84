package io.synod.runtime.node.io;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.EventLog;
import io.synod.api.effect.Snapshots;
import io.synod.api.effect.Timers;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.Transport;
import io.synod.callbacks.Watchdog;
import io.synod.reconfig.master.MasterSettings;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.DiskDefaults;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.master.MasterKey;
import io.synod.runtime.master.MasterServers;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.loop.LoopTimers;
import io.synod.runtime.node.monitor.MeasuredMachine;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.runtime.node.snapshot.ArchiveThread;
import io.synod.runtime.node.snapshot.SnapshotThread;
import io.synod.runtime.wiring.NodeEnvironment;
import io.synod.runtime.wiring.NodeLog;
import io.synod.serving.space.DiskSpace;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * What the layers of a real node get: the clock, randomness, loop, disk and network of this
 * process.
 */
public final class ProcessEnvironment implements NodeEnvironment {
  private final NodeId self;
  private final StateMachine machine;
  /** Empty for a state on disk, which comes from its directory at each start. */
  private final Optional<ReuseCheck> reuse;
  private final EventLoop loop;
  private final LoopTimers timers;
  private final Clock clock;
  private final Watchdog watchdog;
  private final Path data;
  private final LongSupplier keepBytes;
  private final Measurements measurements;
  private final Commons commons;
  private ProcessOutput output;
  private SnapshotThread snapshots;
  private DiskSpace space;
  private RespMasterRegister masterRegister;

  public ProcessEnvironment(
      NodeConfig config, StateMachine machine, EventLoop loop, LoopTimers timers, Clock clock,
      Watchdog watchdog, Measurements measurements, Commons commons) {
    this.commons = commons;
    this.data = config.data();
    long wanted = DiskDefaults.of(machine, config.settings()).get(ReplicationSettings.KEEP_BYTES);
    this.keepBytes = config.settings().has(ReplicationSettings.KEEP_BYTES) ? () -> wanted
        : () -> Math.min(wanted, commons.budget().logFiles().diskOfOne());
    this.measurements = measurements;
    this.self = config.node();
    this.machine = machine;
    this.reuse = machine instanceof DiskStateMachine
        ? Optional.empty() : Optional.of(new ReuseCheck(machine));
    this.loop = loop;
    this.timers = timers;
    this.clock = clock;
    this.watchdog = watchdog;
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public Timers timers() {
    return timers;
  }

  @Override
  public EventLog eventLog() {
    return NodeLog.of(self, line -> measurements.tell(observer -> observer.warned(line)));
  }

  @Override
  public RandomGenerator random() {
    return commons.random();
  }

  @Override
  public StateMachine machine() {
    StateMachine checked = reuse.isPresent() ? reuse.get() : machine;
    return measurements.isOn() ? new MeasuredMachine(checked, measurements) : checked;
  }

  /** Why the state machine may not have started empty. Loop thread only. */
  public Optional<String> machineWarning() {
    return reuse.flatMap(ReuseCheck::warning);
  }

  @Override
  public Settings settings(Settings configured) {
    return DiskDefaults.of(machine, configured);
  }

  @Override
  public Effects effects(Storage storage, Transport transport) {
    output = new ProcessOutput(
        self, storage.journal(), storage.durable(), transport, loop::post, commons.codecs());
    return output.effects();
  }

  @Override
  public Snapshots snapshots(Storage storage) throws StorageException {
    NodeBudget budget = commons.budget();
    space = budget.disks().of(self, storage, data, machine instanceof DiskStateMachine);
    String name = "synod-" + self;
    snapshots = new SnapshotThread(name, SnapshotThread.placeOf(machine, storage),
        ArchiveThread.open(
            name, storage, keepBytes, budget.logFiles(), space, eventLog(), loop::post),
        space, watchdog, loop::post, commons.background().apply(name + "-snapshots"), budget.log());
    snapshots.reclaimOn(budget.reclaimThreads());
    return snapshots.stored();
  }

  /** The state is restored. A start with the wrong state machine fails before, and costs no log. */
  public void started(Storage storage) throws StorageException {
    if (keepBytes.getAsLong() == 0 && storage.filesDirectory().isPresent()) {
      ArchiveThread.deleteFiles(storage.filesDirectory().get(), eventLog());
    }
  }

  @Override
  public CompareAndSetRegister master(NodeConfig config) {
    if (config.get(MasterSettings.SERVERS).isEmpty()) {
      return CompareAndSetRegister.NONE;
    }
    masterRegister = new RespMasterRegister("synod-" + self + "-master",
        new MasterServers(config.settings()), MasterKey.of(config.settings(), config.cluster()),
        loop::post);
    return masterRegister;
  }

  public Commons commons() {
    return commons;
  }

  /** Closes the connection to the configuration master. */
  public void closeMasterRegister() {
    if (masterRegister != null) {
      masterRegister.close();
    }
  }

  /** Available after the layers were created. */
  public ProcessOutput output() {
    return output;
  }

  /** Available after the layers were created. */
  public DiskSpace space() {
    return space;
  }

  /** Available after the layers were created; null if creating them failed earlier. */
  public SnapshotThread snapshots() {
    return snapshots;
  }
}
