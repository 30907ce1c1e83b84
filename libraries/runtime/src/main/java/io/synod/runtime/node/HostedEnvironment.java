package io.synod.runtime.node;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.EventLog;
import io.synod.api.effect.Snapshots;
import io.synod.api.effect.Timers;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.Transport;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.wiring.NodeEnvironment;
import java.util.random.RandomGenerator;

/** The environment of a process, with the timers, the log and the master that a host provides. */
record HostedEnvironment(NodeEnvironment process, Timers timers, EventLog eventLog,
    CompareAndSetRegister register) implements NodeEnvironment {
  @Override
  public Clock clock() {
    return process.clock();
  }

  @Override
  public RandomGenerator random() {
    return process.random();
  }

  @Override
  public StateMachine machine() {
    return process.machine();
  }

  @Override
  public Settings settings(Settings configured) {
    return process.settings(configured);
  }

  @Override
  public Effects effects(Storage storage, Transport transport) {
    return process.effects(storage, transport);
  }

  @Override
  public CompareAndSetRegister master(NodeConfig config) {
    return register;
  }

  @Override
  public Snapshots snapshots(Storage storage) throws StorageException {
    return process.snapshots(storage);
  }
}
