package io.synod.node.settings;

import io.synod.api.model.Era;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.AbdRewriteStart;
import io.synod.api.storage.DurableRecord.Activated;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.DurableRecord.ClockOffset;
import io.synod.api.storage.DurableRecord.Learned;
import io.synod.api.storage.DurableRecord.Promised;
import io.synod.api.storage.DurableRecord.RecentStarts;
import io.synod.api.storage.DurableRecord.RegisterCopy;
import io.synod.api.storage.DurableRecord.StoreConfirmed;
import io.synod.api.storage.DurableRecord.StoredPhase1c;
import io.synod.api.storage.DurableRecord.Voted;
import java.util.List;
import java.util.Optional;

/**
 * What the records of a journal show about the settings with which they were written. Stores of
 * earlier releases have nothing else.
 */
final class JournalClues {
  private boolean used;
  private boolean ofRegisters;
  private boolean stable;
  /** Whether a release has written here that records each start with a stable register. */
  private boolean wouldRecordStarts;
  private boolean changedByLog;

  void recover(DurableRecord record) {
    boolean ofAcceptor = record instanceof Promised || record instanceof Voted
        || record instanceof StoredPhase1c;
    used |= ofAcceptor || record instanceof Learned || record instanceof StoreConfirmed
        || record instanceof Checkpoint;
    ofRegisters |= record instanceof RegisterCopy || record instanceof AbdRewriteStart;
    stable |= ofAcceptor || record instanceof RecentStarts;
    wouldRecordStarts |= record instanceof ClockOffset
        || record instanceof Activated activated && activated.era().equals(Era.ZERO);
    List<Value> values = record instanceof Voted voted ? voted.values()
        : record instanceof Learned learned ? learned.values() : List.of();
    for (Value value : values) {
      changedByLog |= value.kind() == Value.Kind.RECONFIGURE;
    }
  }

  /** Whether the store has been part of a cluster; a start that was refused does not count. */
  boolean used() {
    return used;
  }

  /** Whether it holds atomic registers instead of a log. */
  boolean ofRegisters() {
    return ofRegisters;
  }

  /** Whether the register wrote its votes to the journal; empty if no record shows it. */
  Optional<Boolean> stable() {
    return used && (stable || wouldRecordStarts) ? Optional.of(stable) : Optional.empty();
  }

  /** Whether a change of members was proposed in the log, which a master never needs. */
  boolean changedByLog() {
    return changedByLog;
  }
}
