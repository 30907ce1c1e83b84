package io.synod.client.core;

/**
 * How long a client waits for a node that shows no reason for the delay. The time doubles with each
 * node that it was too short for: otherwise a request that always needs longer would never end.
 */
final class Patience {
  private final long least;
  private final long most;
  private long nanos;

  Patience(ClientLimits limits) {
    this.least = limits.attempt();
    this.most = Math.max(least, limits.silence());
    this.nanos = least;
  }

  long nanos() {
    return nanos;
  }

  void raise() {
    nanos = Math.min(most, 2 * nanos);
  }

  void reset() {
    nanos = least;
  }
}
