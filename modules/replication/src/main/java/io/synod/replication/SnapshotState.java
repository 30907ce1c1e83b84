package io.synod.replication;

import java.util.Optional;

/** Where the {@link SnapshotPolicy} is with its attempts. */
sealed interface SnapshotState {
  /** Empty unless the last attempt that has ended has failed. */
  default Optional<Failed> failure() {
    return Optional.empty();
  }

  record Idle() implements SnapshotState {}

  /** The last {@code count} attempts have failed, and the next one waits for the pause. */
  record Failed(int count, String why, long atNanos, long pauseNanos) implements SnapshotState {
    @Override
    public Optional<Failed> failure() {
      return Optional.of(this);
    }
  }

  /** An attempt runs, and leaves the state {@code after} unless it fails. */
  record Running(SnapshotState after) implements SnapshotState {
    @Override
    public Optional<Failed> failure() {
      return after.failure();
    }
  }
}
