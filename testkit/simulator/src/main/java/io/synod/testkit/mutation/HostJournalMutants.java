package io.synod.testkit.mutation;

import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Journal.SyncListener;
import io.synod.api.storage.StorageException;
import io.synod.testkit.simulator.disk.CorruptionFoundException;
import io.synod.testkit.simulator.host.HostAlteration;
import java.util.List;
import java.util.function.UnaryOperator;

/** Mutants of the journal that the replicas of a host share. */
final class HostJournalMutants {
  /** Of the records in the cold journal, one in so many is lost. */
  private static final int FORGOTTEN = 7;

  private HostJournalMutants() {}

  static List<Mutant> all() {
    return List.of(
        HostMutants.mutant("copies-not-forced", "segments are deleted before the copies are"
            + " fsynced",
            "the cold journal is fsynced first (C9)", cold(Unforced::new)),
        HostMutants.mutant("copies-not-replayed", "a replay omits records of the cold journal",
            "each replica gets all its records, in order (C10)", cold(Omitting::new)),
        HostMutants.mutant("damage-skipped", "a host starts although its main journal is damaged",
            "damage stops the host (C11)", new HostAlteration() {
              @Override
              public Journal mainJournal(Journal inner) {
                return new Skipping(inner);
              }
            }),
        HostMutants.mutant("never-collects", "a host keeps all segments of its journal",
            "an idle group keeps no old segment", new HostAlteration() {
              @Override
              public boolean collects() {
                return false;
              }
            }));
  }

  private static HostAlteration cold(UnaryOperator<Journal> change) {
    return new HostAlteration() {
      @Override
      public Journal coldJournal(Journal inner) {
        return change.apply(inner);
      }
    };
  }

  private static final class Unforced extends ForwardingJournal {
    Unforced(Journal inner) {
      super(inner);
    }

    @Override
    public void sync(SyncListener listener) {
      listener.durable(0);
    }
  }

  private static final class Omitting extends ForwardingJournal {
    Omitting(Journal inner) {
      super(inner);
    }

    @Override
    public void replay(Visitor visitor) throws StorageException {
      inner.replay((position, bytes) -> {
        if (position % FORGOTTEN != 0) {
          visitor.record(position, bytes);
        }
      });
    }
  }

  private static final class Skipping extends ForwardingJournal {
    Skipping(Journal inner) {
      super(inner);
    }

    @Override
    public void replay(Visitor visitor) throws StorageException {
      try {
        inner.replay(visitor);
      } catch (CorruptionFoundException damage) {
        return; // what is read so far must do
      }
    }
  }
}
