package io.synod.register.proposer;

import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.peers.retransmission.RetransmissionSettings;
import io.synod.peers.retransmission.VoteDelivery;
import java.time.Duration;
import java.util.List;

/** The configuration keys of the register and its retransmission. */
public final class RegisterSettings {
  /** The most votes that an acceptor holds; a proposer has far fewer undecided instances. */
  public static final FixedLimit MAX_VOTES = new FixedLimit(1 << 16, 256);

  /** The time without an answer after which a request is sent again. */
  public static final Setting<Duration> RESEND = RetransmissionSettings.RESEND;

  /** The longest time between two repetitions. */
  public static final Setting<Duration> RESEND_MAX = RetransmissionSettings.RESEND_MAX;

  /** The size of the unacknowledged values sent to one acceptor. */
  public static final Setting<Long> STREAM_BYTES = Setting.bytes(
      "synod.register.stream-bytes", 32L << 20, 1L << 10, 1L << 32,
      "unacknowledged bytes to one acceptor; above it the acceptor gets no more proposals until"
          + " it has caught up");

  /** The value of {@link #PHASE2} with which acceptors pass the values on. */
  public static final String CHAIN = "chain";

  /** The way of a 2a to the acceptors. */
  public static final Setting<String> PHASE2 = Setting.choice(
      "synod.phase2", "direct", List.of("direct", CHAIN),
      "how values reach the acceptors: the leader sends them to each, or once along a chain, which"
          + " saves its bandwidth and takes more message delays; only the leader's setting counts");

  private RegisterSettings() {}

  /** Whether a leader with these settings sends values along a chain. */
  public static boolean usesChain(Settings settings) {
    return settings.get(PHASE2).equals(CHAIN);
  }

  /** All these settings. */
  public static List<Setting<?>> all() {
    return List.of(RESEND, RESEND_MAX, STREAM_BYTES, VoteDelivery.LEARN, PHASE2);
  }
}
