package io.synod.client;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.time.Duration;
import java.util.List;

/** The configuration keys of a {@link SynodClient}. */
public final class ClientSettings {
  /** Time-out of a command or read. */
  public static final Setting<Duration> REQUEST_TIMEOUT = duration("request-timeout", 10_000,
      "time after which an unanswered command or read ends with a time-out");

  /** Time-out of one node. */
  public static final Setting<Duration> ATTEMPT_TIMEOUT = duration("attempt-timeout", 1_000,
      "time without an answer after which the client tries another node, unless the request or"
          + " its answer is still on its way, or the node is working on it");

  /** Time-out of a connection attempt. */
  public static final Setting<Duration> CONNECT_TIMEOUT = duration("connect-timeout", 2_000,
      "longest time for connecting to one node");

  /** Interval of pings. */
  public static final Setting<Duration> PING_INTERVAL = duration("ping-interval", 1_000,
      "time between two pings, which keep a connection and its session open");

  /** Time-out of a connection without any message. */
  public static final Setting<Duration> SILENCE_TIMEOUT = duration("silence-timeout", 4_000,
      "time without any message from the node, pongs included, after which the client closes a"
          + " connection");

  /** First pause between connection attempts. */
  public static final Setting<Duration> BACKOFF_MIN = duration("backoff-min", 10,
      "pause before the next node is tried; after each round of all nodes it doubles, with jitter");

  /** Longest pause between connection attempts. */
  public static final Setting<Duration> BACKOFF_MAX = duration("backoff-max", 500,
      "longest pause between attempts");

  /** @deprecated Use {@link #BACKOFF_MIN}. */
  @Deprecated
  public static final Setting<Duration> BACKOFF_LEAST = BACKOFF_MIN;

  /** @deprecated Use {@link #BACKOFF_MAX}. */
  @Deprecated
  public static final Setting<Duration> BACKOFF_MOST = BACKOFF_MAX;

  /** Whether the client also uses the addresses that nodes tell it. */
  public static final Setting<Boolean> LEARN_MEMBERS = Setting.flag(
      "synod.client.learn-members", true,
      "also connects to the members that nodes name; switch it off if the client cannot reach"
          + " their addresses, as behind NAT or a tunnel");

  /** Time-out of closing. */
  public static final Setting<Duration> CLOSE_TIMEOUT = duration("close-timeout", 5_000,
      "longest time that close() waits for outstanding commands and reads");

  /** Limit of outstanding commands and reads. */
  public static final Setting<Integer> OUTSTANDING = Setting.integer(
      "synod.client.outstanding", 16_384, 1, 1 << 22,
      "commands and reads that may be outstanding; further ones are refused or wait");

  /** Limit of their bytes. */
  public static final Setting<Long> OUTSTANDING_BYTES = Setting.bytes(
      "synod.client.outstanding-bytes", 64L << 20, 1L << 10, 1L << 36,
      "bytes of commands and reads that may be outstanding, by default at most an eighth of the"
          + " heap; further ones are refused or wait");

  /** What happens when a limit is reached. */
  public static final Setting<String> WHEN_FULL = Setting.choice(
      "synod.client.when-full", "reject", List.of("reject", "wait"),
      "when too much is outstanding: reject new requests at once, or block the caller until there"
          + " is space");

  /** Largest command or query. */
  public static final Setting<Long> COMMAND_BYTES = Setting.bytes(
      "synod.client.command-bytes", 1L << 20, 1, 1L << 30,
      "largest command or query; nodes also have a limit");

  /** Bytes of commands in one message. */
  public static final Setting<Long> BATCH_BYTES = Setting.bytes(
      "synod.client.batch-bytes", 64L << 10, 1, 1L << 30,
      "most bytes of commands in one message to a node; a larger command is sent alone");

  private static final int PART_OF_HEAP = 8;

  private ClientSettings() {}

  /** {@link #OUTSTANDING_BYTES} in a process with that heap. */
  static long outstandingBytes(Settings settings, long heap) {
    long bytes = settings.get(OUTSTANDING_BYTES);
    return settings.has(OUTSTANDING_BYTES) ? bytes : Math.min(bytes, heap / PART_OF_HEAP);
  }

  /** All settings of this class, in the order of the documentation. */
  public static List<Setting<?>> all() {
    return List.of(REQUEST_TIMEOUT, ATTEMPT_TIMEOUT, CONNECT_TIMEOUT, PING_INTERVAL,
        SILENCE_TIMEOUT, BACKOFF_MIN, BACKOFF_MAX, LEARN_MEMBERS, CLOSE_TIMEOUT, OUTSTANDING,
        OUTSTANDING_BYTES, WHEN_FULL, COMMAND_BYTES, BATCH_BYTES);
  }

  private static Setting<Duration> duration(String name, int millis, String meaning) {
    return Setting.duration("synod.client." + name, Duration.ofMillis(millis),
        Duration.ofMillis(1), Duration.ofDays(1), meaning);
  }
}
