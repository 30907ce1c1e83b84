package io.synod.reconfig;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.Setting;
import java.time.Duration;
import java.util.List;

/** The configuration keys of changes of members. */
public final class ChangeSettings {
  /** How long new members may take to catch up. */
  public static final Setting<Duration> MEMBERSHIP_TIMEOUT = Setting.duration(
      "synod.membership.timeout", Duration.ofMinutes(5), Duration.ofMillis(100),
      Duration.ofDays(1),
      "time for new members to catch up; after it the change is refused; 1h by default if the"
          + " state is on disk");

  /** After which time without an answer a main acceptor counts as failed. */
  public static final Setting<Duration> CHEAP_FAILURE_TIMEOUT = Setting.duration(
      "synod.cheap.failure-timeout", Duration.ofSeconds(1), Duration.ZERO, Duration.ofHours(1),
      "with auxiliaries: a main acceptor that does not answer for this time becomes a learner until"
          + " it has caught up; unless this key is set, sooner if writes wait for it; 0s: only by"
          + " command");

  /** Whether a witness counts among those that confirm the store of a restarted node. */
  public static final Setting<Boolean> WITNESS_CONFIRMS_RESTART = Setting.flag(
      "synod.cheap.witness-confirms-restart", true,
      "a witness may confirm the restart of a node, and so may the disks or databases that vote"
          + " beside that node, with any quorums; they notice if its data directory was rolled back"
          + " by more than a minute; false: it waits for other nodes, which notice shorter"
          + " rollbacks too");

  /**
   * After which time without an answer an acceptor counts as failed, if a master keeps the
   * configurations.
   */
  public static final Setting<Duration> MASTER_FAILURE_TIMEOUT = Setting.duration(
      "synod.master.failure-timeout", Duration.ofSeconds(1), Duration.ZERO, Duration.ofHours(1),
      "synod.reconfig = master with read quorums of one acceptor: an acceptor that does not answer"
          + " for this time becomes a learner until it has caught up; unless this key is set,"
          + " sooner if writes wait for it; 0s: only by command");

  /**
   * Whether the leader changes the configuration by itself so that recovered members vote again.
   */
  public static final Setting<Boolean> DISKLESS_AUTO_REJOIN = Setting.flag(
      "synod.diskless.auto-rejoin", true,
      "quorums diskless: members that have restarted without their data vote again automatically"
          + " when they have caught up; false: only by command");

  /** Allows an empty store to found a cluster. */
  public static final Setting<Boolean> BOOTSTRAP = Setting.flag(
      "synod.bootstrap", true,
      "whether a node or host with an empty data directory may bootstrap a new cluster; in"
          + " production write false into every file, so that a lost disk cannot lead to a second"
          + " cluster, and set SYNOD_BOOTSTRAP=true for the first start only");

  private ChangeSettings() {}

  /** All these settings. */
  public static List<Setting<?>> all() {
    return List.of(MEMBERSHIP_TIMEOUT, CHEAP_FAILURE_TIMEOUT, WITNESS_CONFIRMS_RESTART,
        MASTER_FAILURE_TIMEOUT, DISKLESS_AUTO_REJOIN, BOOTSTRAP);
  }

  /** What an empty node or host says while {@link #BOOTSTRAP} keeps it waiting. */
  public static String bootstrapForbidden(NodeId self) {
    return "the data directory of " + self + " is empty, and " + BOOTSTRAP.key() + " = false"
        + " forbids it to bootstrap a cluster. Start the other members, or correct synod.data. For"
        + " a new cluster, start it once with " + BOOTSTRAP.key() + " = true";
  }
}
