package io.synod.election.omega;

/**
 * The timeout for one peer: after this time without a heartbeat, the peer is suspected. It becomes
 * longer after each mistake, and shorter after a long time without one.
 */
final class AdaptiveTimeout {
  private final long min;
  private final long step;
  private final long max;
  private final long decay;
  private long nanos;
  private long healthyFor;

  /**
   * Starts with the configured timeout, extended by up to a tenth.
   *
   * @param jitter from 0 to 1. It differs between peers, so that peers that fail together, for
   *     example behind one broken switch, are not all suspected at the same moment, and one peer is
   *     not suspected by all others at once.
   */
  AdaptiveTimeout(OmegaTimeouts timeouts, double jitter) {
    this.max = timeouts.max();
    this.min = Math.min(max, timeouts.timeout() + (long) (jitter * timeouts.timeout() / 10));
    this.step = timeouts.timeout();
    this.decay = timeouts.decay();
    this.nanos = min;
  }

  long nanos() {
    return nanos;
  }

  /**
   * Whether this is longer than every possible timeout. After such a pause of this process, the
   * others have elected another leader.
   */
  boolean isBeyond(long elapsed) {
    return elapsed >= max;
  }

  /**
   * The peer came back after {@code silence}: extends the timeout if a longer one would have
   * prevented the mistake.
   */
  void wasTooShort(long silence) {
    healthyFor = 0;
    if (silence < max) {
      nanos = Math.min(max, nanos + step);
    }
  }

  /** The peer was trusted for this time. */
  void healthy(long elapsed) {
    healthyFor += elapsed;
    if (healthyFor >= decay) {
      healthyFor = 0;
      nanos = Math.max(min, nanos - step);
    }
  }
}
