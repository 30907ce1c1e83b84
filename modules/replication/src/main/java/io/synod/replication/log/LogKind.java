package io.synod.replication.log;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.Value;
import io.synod.legacy.OldLog;

/**
 * Whether the log, up to some instance, is an {@link OldLog} or has a format number. No store of
 * release a82f4a2 records this for its votes, so the log itself decides, alike at every replica.
 * A command needs a session, so each log shows its kind before its first command.
 */
public enum LogKind {
  /** No entry has had an effect. */
  EMPTY,
  /** The first entry with an effect was one of a82f4a2, and no later release has written since. */
  OLD,
  /** The log keeps this kind. An entry of the old format is malformed in it. */
  NUMBERED;

  /** The kind of the log that continues with this value. One release writes a whole batch. */
  public LogKind after(Value value) {
    if (!Batch.isWellFormed(value)) {
      return this;
    }
    LogKind[] kind = {this};
    Batch.forEach(value, (index, entry) -> {
      if (EntryCheck.beginsLog(entry)) {
        kind[0] = NUMBERED;
      } else if (kind[0] == EMPTY && OldLog.isOpen(entry)) {
        kind[0] = OLD;
      }
    });
    return kind[0];
  }
}
