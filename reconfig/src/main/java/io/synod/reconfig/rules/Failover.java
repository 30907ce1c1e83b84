package io.synod.reconfig.rules;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.peers.timing.Periods;
import io.synod.reconfig.ChangeSettings;
import java.time.Duration;
import java.util.Optional;

/** How a leader that has lost an acceptor gets a configuration without it. */
public enum Failover {
  /** It does not: the other acceptors must be quorums. */
  NONE,
  /** Auxiliaries help to decide the {@link Suspension} (Cheap Paxos). */
  AUXILIARIES,
  /** The master decides it, and any one acceptor has all chosen values (Vertical Paxos). */
  MASTER;

  /** The key for the time after which the acceptor is suspended. */
  public Optional<Setting<Duration>> timeout() {
    return switch (this) {
      case NONE -> Optional.empty();
      case AUXILIARIES -> Optional.of(ChangeSettings.CHEAP_FAILURE_TIMEOUT);
      case MASTER -> Optional.of(ChangeSettings.MASTER_FAILURE_TIMEOUT);
    };
  }

  /** That time in nanoseconds; 0 for never. */
  public long timeoutNanos(Settings settings) {
    return Periods.of(settings).failureTimeout(timeout().map(settings::nanos).orElse(0L));
  }
}
