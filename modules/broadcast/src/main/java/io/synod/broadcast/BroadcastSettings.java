package io.synod.broadcast;

import io.synod.api.plugin.Setting;
import io.synod.peers.timing.Periods;
import java.time.Duration;
import java.util.List;

/** The configuration keys of total order broadcast. */
public final class BroadcastSettings {
  /** The number of instances that are proposed and not decided yet. */
  public static final Setting<Integer> WINDOW = Setting.integer(
      "synod.broadcast.window", 16, 1, 4096,
      "maximum number of instances in progress; 1: one after the other");

  /**
   * The number of messages in one instance. Processing this many takes about as long as one force
   * of a disk, so that the nodes process one instance while the next one is written.
   */
  public static final Setting<Integer> BATCH_COUNT = Setting.integer(
      "synod.broadcast.batch-count", 512, 1, 1 << 20,
      "maximum number of messages in one instance; 1: an instance for each message");

  /** The size of the messages in one instance. */
  public static final Setting<Long> BATCH_BYTES = Setting.bytes(
      "synod.broadcast.batch-bytes", 256L << 10, 1L, 16L << 20,
      "maximum size of all messages in one instance; a single message may be larger");

  /** The size of the messages that are accepted and not proposed yet. */
  public static final Setting<Long> QUEUE_BYTES = Setting.bytes(
      "synod.broadcast.queue-bytes", 64L << 20, 1L << 10, 1L << 32,
      "bytes that may wait at the leader, at most a sixteenth of its heap; above it requests are"
          + " rejected as overload; half as many may be proposed and undecided");

  /** The number of messages that are accepted and not proposed yet. */
  public static final Setting<Integer> QUEUE_COUNT = Setting.integer(
      "synod.broadcast.queue-count", 1 << 18, 1, 1 << 26,
      "messages that may wait at the leader; above it requests are rejected as overload");

  /** The size of old decisions in memory. */
  public static final Setting<Long> RETAIN_BYTES = Setting.bytes(
      "synod.broadcast.retain-bytes", 32L << 20, 0L, 1L << 40,
      "decisions kept in memory for peers that are behind, besides those since the last snapshot");

  /** Whether delivery waits for the disk. */
  public static final Setting<Boolean> FORCED_DELIVERY = Setting.flag(
      "synod.broadcast.forced-delivery", false,
      "before each delivery, fsync the position of the last decided instance (figure 13); costs a"
          + " third fsync");

  /** How often nodes report how far they have decided. */
  public static final Setting<Duration> PROGRESS = Periods.REPORT;

  /** The size of one answer to a node that is behind. */
  public static final Setting<Long> CATCH_UP_BYTES = Setting.bytes(
      "synod.broadcast.catch-up-bytes", 1L << 20, 1L << 10, 16L << 20,
      "maximum size of the decisions, or of the part of a snapshot, in one answer to a node that"
          + " is behind");

  /** How fast a snapshot is copied. */
  public static final Setting<Long> COPY_RATE = Setting.bytes(
      "synod.snapshot.copy-rate", 256L << 20, 64L << 10, 1L << 40,
      "bytes a second with which this node copies the snapshot of a peer, at most");

  private BroadcastSettings() {}

  /** All these settings. */
  public static List<Setting<?>> all() {
    return List.of(
        WINDOW, BATCH_COUNT, BATCH_BYTES, QUEUE_BYTES, QUEUE_COUNT, RETAIN_BYTES,
        FORCED_DELIVERY, PROGRESS, CATCH_UP_BYTES, COPY_RATE);
  }
}
