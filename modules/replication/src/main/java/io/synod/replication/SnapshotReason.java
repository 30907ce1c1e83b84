package io.synod.replication;

import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/** Why a snapshot is taken, the most urgent reason first. A new reason is a row here. */
enum SnapshotReason {
  /** The newest snapshot keeps many files that a state on disk has deleted. */
  REPLACED_FILES(Start.AT_ONCE, Facts::keepsDeletedFiles),
  /** Peers cannot catch up: values after the newest snapshot have left the memory. */
  GAP(Start.AT_ONCE, Facts::hasGap),
  /** The journal may have many needless records that the size of the log does not count. */
  LEFTOVERS(Start.AT_ONCE, Facts::hasLeftovers),
  /** The heap or the disk cannot hold more log. */
  SPACE(Start.AT_ONCE, f -> f.log.bytes >= f.maxLogBytes),
  SIZE(Start.IN_TURN, f -> f.bySize() > 0),
  AGE(Start.IN_TURN, f -> f.byAge() > 0),
  REPLAY(Start.IN_TURN, f -> f.byReplay() > 0),
  /** Deleted data leaves a full disk only with the snapshot that has it. */
  DELETIONS(Start.EVEN_IN_BACK_OFF, Facts::hasDeletions);

  private static final List<SnapshotReason> ALL = List.of(values());
  /** Snapshots that only shorten a replay take at most this part of the time of the commands. */
  private static final int PART_OF_REPLAY = 10;

  private enum Start { AT_ONCE, IN_TURN, EVEN_IN_BACK_OFF }

  /** An amount of log: its size, its age, and the time that the state machine needs for it. */
  record Log(long bytes, long ageNanos, long replayNanos) {}

  /**
   * What the reasons depend on.
   *
   * @param log since the last snapshot
   * @param every makes a snapshot due; a time of 0 never does
   * @param costNanos the last snapshot from its capture to its end, and all attempts since
   * @param backsOff the last attempt has failed, and the pause after it has not ended
   */
  record Facts(Log log, Log every, long maxLogBytes, long costNanos, boolean keepsDeletedFiles,
      boolean hasGap, boolean hasLeftovers, boolean hasDeletions, boolean backsOff) {
    private long bySize() {
      return log.bytes / Math.max(1, every.bytes);
    }

    /** Never above 1, because an idle log makes all replicas due at once. */
    private long byAge() {
      return every.ageNanos > 0 && log.bytes > 0 && log.ageNanos >= every.ageNanos ? 1 : 0;
    }

    private long byReplay() {
      return every.replayNanos > 0 && log.bytes > 0
          ? log.replayNanos / Math.max(every.replayNanos, PART_OF_REPLAY * costNanos) : 0;
    }

    private long overdue() {
      return Math.max(bySize(), Math.max(byAge(), byReplay()));
    }
  }

  private final Start start;
  @SuppressWarnings("ImmutableEnumChecker") // pure functions
  private final Predicate<Facts> applies;

  SnapshotReason(Start start, Predicate<Facts> applies) {
    this.start = start;
    this.applies = applies;
  }

  /** Why a snapshot begins now, if it does. {@code isOwnTurn} is {@link SnapshotTurns#mayBegin}. */
  static Optional<SnapshotReason> of(Facts facts, LongPredicate isOwnTurn) {
    for (int i = 0; i < ALL.size(); i++) {
      SnapshotReason reason = ALL.get(i);
      if (reason.applies.test(facts) && (!facts.backsOff || reason.start == Start.EVEN_IN_BACK_OFF)
          && (reason.start != Start.IN_TURN || isOwnTurn.test(facts.overdue()))) {
        return Optional.of(reason);
      }
    }
    return Optional.empty();
  }
}
