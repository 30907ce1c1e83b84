package io.synod.peers.retransmission;

import io.synod.api.plugin.Setting;
import java.time.Duration;

/** The delays of {@link Retransmission}, for all modules that send requests. */
public final class RetransmissionSettings {
  /** The time without an answer after which a request is sent again. */
  public static final Setting<Duration> RESEND = Setting.duration(
      "synod.retransmission.interval", Duration.ofMillis(150), Duration.ofMillis(1),
      Duration.ofMinutes(1),
      "time without an answer after which a request is sent again; it doubles while no answer"
          + " comes");

  /** The longest time between two repetitions. */
  public static final Setting<Duration> RESEND_MAX = Setting.duration(
      "synod.retransmission.interval-max", Duration.ofSeconds(2), Duration.ofMillis(1),
      Duration.ofMinutes(10), "longest time between two repetitions of a request");

  private RetransmissionSettings() {}
}
