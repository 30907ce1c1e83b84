package io.synod.runtime.host.backup;

import io.synod.api.host.HostInfo;
import io.synod.peers.timing.Durations;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Lets a restore wait for hosts that seem to be down, and may only be slow. Thread-safe. */
public final class AbsentHosts {
  private final Supplier<List<HostInfo>> hosts;

  /** Shared by all groups, so that a lost host costs the wait once. */
  private long waitedNanos;

  public AbsentHosts(Supplier<List<HostInfo>> hosts) {
    this.hosts = hosts;
  }

  /** Blocks until all hosts that take replicas are up; false if that takes too long. */
  public synchronized boolean awaitReturn() {
    while (hosts.get().stream().anyMatch(host -> !host.live() && !host.draining())) {
      if (waitedNanos > Relay.SILENCE_NANOS) {
        return false;
      }
      LockSupport.parkNanos(Durations.REPORT);
      waitedNanos += Durations.REPORT;
    }
    waitedNanos = 0;
    return true;
  }
}
