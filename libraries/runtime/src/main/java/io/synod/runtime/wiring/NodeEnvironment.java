package io.synod.runtime.wiring;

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
import java.util.random.RandomGenerator;

/** What the layers get from outside: clock, randomness, disk and network. */
public interface NodeEnvironment {
  Clock clock();

  /** The timers of the node's loop. */
  Timers timers();

  /** Receives rare events. */
  EventLog eventLog();

  /** The caller that runs the node seeds it. */
  RandomGenerator random();

  /** The state machine of the user. */
  StateMachine machine();

  /** The settings of the layers, with the defaults that depend on the state machine. */
  default Settings settings(Settings configured) {
    return configured;
  }

  /** Connects the layers to disk and network. Called once. */
  Effects effects(Storage storage, Transport transport);

  /** The connection to the configuration master, if there is one. Called once. */
  CompareAndSetRegister master(NodeConfig config);

  /** The snapshots of the node. Called once. */
  Snapshots snapshots(Storage storage) throws StorageException;
}
