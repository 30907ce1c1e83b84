package io.synod.replication.limits;

import io.synod.api.format.LevelSettings;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.replication.log.LogPosition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The configuration keys of the replicated state machine and of snapshots. */
public final class ReplicationSettings {
  private static final int MB = 1 << 20;
  private static final String OF_A_NEW_CLUSTER =
      "; for a new cluster only: later, 'synod limits set' changes it for all nodes";

  /** The growth of the log after which a snapshot is taken. */
  public static final Setting<Long> SNAPSHOT_EVERY_BYTES = Setting.bytes(
      "synod.snapshot.every-bytes", 64L * MB, 1L << 10, 1L << 40,
      "a snapshot is taken when the log has grown by this much since the last one, and by a"
          + " quarter of the size of the last one; earlier if the heap or the disk is short");

  /** The age of the last snapshot after which another one is taken. */
  public static final Setting<Duration> SNAPSHOT_EVERY = Setting.duration(
      "synod.snapshot.every", Duration.ZERO, Duration.ZERO, Duration.ofDays(30),
      "a snapshot is taken when the last one is this old and commands were applied since; 0s:"
          + " never for this reason; 10m by default if the state is on disk");

  /** The longest replay at a restart. */
  public static final Setting<Duration> SNAPSHOT_EVERY_REPLAY = Setting.duration(
      "synod.snapshot.every-replay", Duration.ofSeconds(15), Duration.ZERO, Duration.ofDays(30),
      "a snapshot is taken when the state machine has spent this time on the commands since the"
          + " last one, and ten times as long as that one took to capture and write, with failed"
          + " attempts since; 0s: never for this reason");

  /** The size of the log files. */
  public static final Setting<Long> KEEP_BYTES = Setting.bytes(
      "synod.log.keep-bytes", 0L, 0L, 1L << 44,
      "applied log that is kept in files, for the change feed and for members that are behind; 1G"
          + " by default if the state is on disk");

  /** The time between two comparisons of the states. */
  public static final Setting<Duration> VERIFY_EVERY = Setting.duration(
      "synod.verify.every", Duration.ofSeconds(10), Duration.ZERO, Duration.ofDays(30),
      "the replicas compare their states this often; 0s: never. Unless it is set, they do so only"
          + " after a change, and within 1 % of a processor");

  /** Whether this replica compares results. */
  public static final Setting<Boolean> VERIFY_RESULTS = Setting.flag("synod.verify.results", true,
      "the replicas compare the results, rejections and events of commands, and warn if they"
          + " differ");

  /** The largest command. */
  public static final Setting<Long> MAX_COMMAND = Setting.bytes(
      "synod.replication.max-command", MB, 1, 64L * MB,
      "largest command or query that is accepted; the defaults of frames, queues, the window and"
          + " the election follow it; lower by default if a passive acceptor has little space");

  /** The largest number of waiting commands. */
  public static final Setting<Integer> MAX_WAITING = Setting.integer(
      "synod.replication.max-waiting", 65_536, 1, 1 << 24,
      "commands that may wait at one node; further ones are rejected as overload");

  /** The largest total size of waiting commands. */
  public static final Setting<Long> MAX_WAITING_BYTES = Setting.bytes(
      "synod.replication.max-waiting-bytes", 64L * MB, MB, 1L << 33,
      "bytes of commands that may wait at one node, at most an eighth of its heap; further"
          + " commands are rejected as overload");

  /** The time after which an idle session is closed. */
  public static final Setting<Duration> SESSION_TIMEOUT = Setting.duration(
      "synod.replication.session-timeout", Duration.ofMinutes(5), Duration.ofSeconds(1),
      Duration.ofDays(30),
      "a client session that is not used for this time, by the log's time, is closed"
          + OF_A_NEW_CLUSTER);

  /** The largest result. */
  public static final Setting<Long> MAX_RESULT = Setting.bytes(
      "synod.replication.max-result", Limits.DEFAULT.resultBytes(), Limits.LEAST_BYTES,
      Limits.MAX_RESULT_BYTES,
      "largest result of a command; a larger one is dropped; lower by default if"
          + " synod.transport.max-frame is small" + OF_A_NEW_CLUSTER);

  /** The largest total size of the results that are kept for retries. */
  public static final Setting<Long> MAX_KEPT_RESULTS = Setting.bytes(
      "synod.replication.max-kept-results", Limits.DEFAULT.keptResultBytes(), Limits.LEAST_BYTES,
      Limits.MAX_BYTES, "bytes of results that are kept until clients have them; above it the"
          + " oldest are dropped" + OF_A_NEW_CLUSTER);

  /** The largest size of the state machine's data. */
  public static final Setting<Long> MAX_DATA = Setting.bytes(
      "synod.replication.max-data", Limits.DEFAULT.dataBytes(), Limits.LEAST_BYTES,
      Limits.MAX_BYTES, "bytes of data that the state machine may hold, if it enforces this limit"
          + " itself: the key-value server does, by refusing commands that add data, and typed"
          + " states do not; no limit by default if the state is on disk" + OF_A_NEW_CLUSTER);

  /** The commands to skip. */
  public static final Setting<String> SKIP = Setting.text(
      "synod.replication.skip", "",
      "commands that no replica can apply and that all replicas must skip, as instance:position,"
          + " separated by commas; at a host as group@id:instance:position; see docs/repair.md");

  /** How long a request may wait. */
  public static final Setting<Duration> REQUEST_TIMEOUT = Setting.duration(
      "synod.replication.request-timeout", Duration.ofSeconds(10), Duration.ofMillis(10),
      Duration.ofHours(1), "time after which a node no longer waits for the answer to a command"
          + " or read");
  /** How long the listeners of a leader rely on the last answer of a quorum. */
  public static final Setting<Duration> QUORUM_TIMEOUT = Setting.duration(
      "synod.replication.quorum-timeout", Duration.ofSeconds(5), Duration.ofSeconds(1),
      Duration.ofHours(1), "time without an answer of a quorum after which a leader tells its"
          + " listeners that it no longer leads");

  /** Allows a former member to start with an empty store. */
  public static final Setting<Boolean> NEW_INCARNATION = Setting.flag(
      "synod.storage.new-incarnation", false,
      "lets a member whose store was lost start with an empty one; it learns, and votes only"
          + " after a change of members names the new store");

  private ReplicationSettings() {}

  /** The commands that {@link #SKIP} names without a group; refuses text of another form. */
  public static List<LogPosition> skipped(Settings settings) {
    return SkippedCommand.allOf(settings).stream().filter(skip -> skip.group().isEmpty())
        .map(SkippedCommand::position).toList();
  }

  /** The error in the positions that {@link #SKIP} names; empty if there is none. */
  public static Optional<String> validateSkip(Settings settings) {
    try {
      skipped(settings);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(SKIP.key() + ": " + e.getMessage());
    }
  }

  /** The limits that these settings give a new cluster. */
  public static Limits limits(Settings settings) {
    return new Limits(
        settings.get(SESSION_TIMEOUT).toMillis(), Math.toIntExact(settings.get(MAX_RESULT)),
        settings.get(MAX_KEPT_RESULTS), settings.get(MAX_DATA));
  }

  /** Whether the configuration sets any of these limits. */
  public static boolean namesLimits(Settings settings) {
    return settings.has(SESSION_TIMEOUT) || settings.has(MAX_RESULT)
        || settings.has(MAX_KEPT_RESULTS) || settings.has(MAX_DATA);
  }

  /** All these settings. */
  public static List<Setting<?>> all() {
    return List.of(
        SNAPSHOT_EVERY_BYTES, SNAPSHOT_EVERY, SNAPSHOT_EVERY_REPLAY, MAX_COMMAND, MAX_WAITING,
        MAX_WAITING_BYTES,
        SESSION_TIMEOUT, MAX_RESULT, MAX_KEPT_RESULTS, MAX_DATA, SKIP, REQUEST_TIMEOUT,
        QUORUM_TIMEOUT, NEW_INCARNATION, VERIFY_EVERY, VERIFY_RESULTS, KEEP_BYTES,
        LevelSettings.FINALIZE);
  }
}
