package io.synod.api.abd;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Atomic (linearizable) registers with names, as seen through one node: each read returns the value
 * of the last write before it, in an order that respects real time, whichever nodes are asked
 * (Attiya, Bar-Noy, Dolev). There is no log, no leader and no consensus: a program can read and
 * overwrite a register, but it cannot change a register depending on its value.
 *
 * <p>Any thread may call; no method blocks. Stages complete on the node's callback executor. An
 * operation waits for as long as no quorum answers. A caller that cannot wait sets a timeout on the
 * stage. After the timeout the result of a write is unknown: it may take effect at any later time,
 * or never.
 */
public interface AtomicRegisters {
  /** The longest name of a register, in characters. */
  int MAX_NAME_LENGTH = 512;

  /**
   * Reads a register; empty if it was never written. The array belongs to the caller.
   *
   * @throws IllegalArgumentException in the stage, for a name that is empty or too long
   */
  CompletionStage<Optional<byte[]>> read(String name);

  /**
   * Writes a register. When the stage completes, a write quorum has the value on disk, and every
   * read that begins later returns this value or a newer one. The caller must not change the array
   * afterwards.
   *
   * @throws NotTheWriterException in the stage, if another node is the only writer
   * @throws IllegalArgumentException in the stage, for a name that is empty or too long, or a
   *     value that is too large
   * @throws IllegalStateException in the stage, if the writes that wait for a quorum have too many
   *     bytes, or the heap or the disk of this node is almost full; nothing was written
   */
  CompletionStage<Void> write(String name, byte[] value);
}
