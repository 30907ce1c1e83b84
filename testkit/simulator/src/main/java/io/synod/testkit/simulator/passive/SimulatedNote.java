package io.synod.testkit.simulator.passive;

import io.synod.api.passive.ProcessNote;
import io.synod.api.storage.StorageException;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors.Fate;
import java.util.Optional;

/** The note of a process at a simulated disk or database. */
public final class SimulatedNote implements ProcessNote {
  private Optional<byte[]> bytes = Optional.empty();

  @Override
  public Optional<byte[]> read() {
    return bytes;
  }

  @Override
  public void write(byte[] note) {
    bytes = Optional.of(note);
  }

  /** That note, whose next access has this outcome. A write is never torn. */
  public static ProcessNote suffering(ProcessNote note, Fate fate) {
    return new ProcessNote() {
      @Override
      public Optional<byte[]> read() throws StorageException {
        answer();
        return note.read();
      }

      @Override
      public void write(byte[] next) throws StorageException {
        if (fate == Fate.DONE || fate == Fate.NOT_READ) {
          note.write(next);
        }
        answer();
      }

      private void answer() throws StorageException {
        if (fate != Fate.DONE) {
          throw new StorageException("the simulated store does not answer");
        }
      }
    };
  }
}
