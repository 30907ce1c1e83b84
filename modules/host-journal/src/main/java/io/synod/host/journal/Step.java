package io.synod.host.journal;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import java.util.Optional;

/**
 * A part of a slow task of a {@link SharedJournal}. The driver calls {@link #work}, then {@link
 * #force}, waits for the force, and continues with {@link #next}. Owners may use their views at any
 * time in between. After an exception or a failed force, the host must stop.
 */
public final class Step {
  private final Purpose purpose;
  private final Work work;
  private final Journal journal;
  private final Next next;

  /** What the force of a step is for. A mutant of SAFETY C9 leaves one of them out. */
  public enum Purpose {
    /** The records that will be read, and the drops that make others dead. */
    ORIGINALS,
    /** The copies in the cold journal. */
    COPIES,
    /** The record that says how far the cold journal must reach. */
    REACH
  }

  /** Work that may block. */
  public interface Work {
    void run() throws StorageException;
  }

  interface Next {
    Optional<Step> get() throws StorageException;
  }

  Step(Purpose purpose, Work work, Journal journal, Next next) {
    this.purpose = purpose;
    this.work = work;
    this.journal = journal;
    this.next = next;
  }

  /** A step that only forces. */
  Step(Purpose purpose, Journal journal, Next next) {
    this(purpose, () -> {}, journal, next);
  }

  /** What its force is for. */
  public Purpose purpose() {
    return purpose;
  }

  /** Reads and copies. May block, and needs no lock. */
  public void work() throws StorageException {
    work.run();
  }

  /** Starts the force, and returns at once. */
  public void force(Journal.SyncListener listener) {
    journal.sync(listener);
  }

  /** Ends this step; empty if it was the last one. Does not wait for the disk. */
  public Optional<Step> next() throws StorageException {
    return next.get();
  }
}
