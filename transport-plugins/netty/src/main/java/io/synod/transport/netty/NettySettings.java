package io.synod.transport.netty;

import io.synod.api.plugin.Setting;
import io.synod.security.SecuritySettings;
import java.time.Duration;
import java.util.List;

/** The configuration keys of this transport; some of them apply to every transport with frames. */
public final class NettySettings {
  private static final int KB = 1024;
  private static final int MB = 1024 * KB;
  private static final long GB = 1024L * MB;

  static final Setting<Integer> THREADS = Setting.integer(
      "synod.transport.netty.threads", 1, 1, 64,
      "threads for the sockets of one node; with 1, on Linux, the event loop serves the sockets of"
          + " peers itself, which has the lowest latency");
  static final Setting<Integer> MAX_CONNECTIONS = Setting.integer(
      "synod.transport.max-connections", 4096, 1, 1_000_000,
      "maximum number of client connections of a node; the same number may be in their handshake");
  /** The longest message. */
  public static final Setting<Long> MAX_FRAME = Setting.bytes(
      "synod.transport.max-frame", 64L * MB, 4L * KB, GB,
      "largest message that is sent or accepted; a connection that announces a larger one is"
          + " closed");
  /** The bound of what waits for a peer. */
  public static final Setting<Long> PEER_QUEUE = Setting.bytes(
      "synod.transport.peer-queue", 64L * MB, 4L * KB, 16 * GB,
      "bytes that may wait for one peer; further messages are dropped");
  static final Setting<Long> CLIENT_QUEUE = Setting.bytes(
      "synod.transport.client-queue", 64L * MB, 4L * KB, GB,
      "bytes that may wait for one client that does not read them; above it the client is"
          + " disconnected");
  /** For a connection of the network. */
  public static final Setting<Duration> CONNECT_TIMEOUT = Setting.duration(
      "synod.transport.connect-timeout", Duration.ofSeconds(2), Duration.ofMillis(10),
      Duration.ofMinutes(5), "time in which a connection must be established");
  /** For TLS and Synod's own handshake together. */
  public static final Setting<Duration> HANDSHAKE_TIMEOUT = Setting.duration(
      "synod.transport.handshake-timeout", Duration.ofSeconds(5), Duration.ofMillis(10),
      Duration.ofMinutes(5), "time in which a new connection must identify itself");
  static final Setting<Duration> RECONNECT_MIN = Setting.duration(
      "synod.transport.reconnect-min", Duration.ofMillis(20), Duration.ofMillis(1),
      Duration.ofMinutes(1), "first pause before a node connects again to a lost peer; it doubles");
  /** The longest pause between attempts to connect to a peer. */
  public static final Setting<Duration> RECONNECT_MAX = Setting.duration(
      "synod.transport.reconnect-max", Duration.ofSeconds(1), Duration.ofMillis(1),
      Duration.ofMinutes(10), "longest pause before a node connects again to a lost peer");
  static final Setting<Duration> PING_INTERVAL = Setting.duration(
      "synod.transport.ping-interval", Duration.ofMillis(500), Duration.ofMillis(10),
      Duration.ofMinutes(5), "how often each side of a connection sends a ping");
  static final Setting<Duration> IDLE_TIMEOUT = Setting.duration(
      "synod.transport.idle-timeout", Duration.ofSeconds(5), Duration.ofMillis(20),
      Duration.ofMinutes(30), "time without a message after which either side closes a connection");

  private NettySettings() {}

  static List<Setting<?>> all() {
    return List.of(
        SecuritySettings.KEYS, SecuritySettings.SECURITY, SecuritySettings.USERS,
        THREADS, MAX_CONNECTIONS, MAX_FRAME,
        PEER_QUEUE, CLIENT_QUEUE, CONNECT_TIMEOUT, HANDSHAKE_TIMEOUT, RECONNECT_MIN, RECONNECT_MAX,
        PING_INTERVAL, IDLE_TIMEOUT);
  }
}
