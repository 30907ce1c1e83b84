package io.synod.api.abd;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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

  /** The largest number of registers in one {@link #snapshot}. */
  int MAX_SNAPSHOT_REGISTERS = 1024;

  /**
   * Reads a register; empty if it was never written. The array belongs to the caller.
   *
   * @throws IllegalArgumentException in the stage, for a name that is empty or too long
   */
  CompletionStage<Optional<byte[]>> read(String name);

  /**
   * Writes a register. When the stage completes, a write quorum has the value on disk, and every
   * read that begins later returns this value or a newer one. Copies the array.
   *
   * @throws NotTheWriterException in the stage, if another node is the only writer
   * @throws IllegalArgumentException in the stage, for a name that is empty or too long, or a
   *     value that is too large
   * @throws IllegalStateException in the stage, if the writes that wait for a quorum have too many
   *     bytes, or the heap or the disk of this node is almost full; nothing was written
   */
  CompletionStage<Void> write(String name, byte[] value);

  /**
   * Reads several registers as of one moment between the call and the completion of the stage. The
   * map is sorted by name, and lacks the registers that were never written. A write quorum has its
   * values, or newer ones, on disk. The map and its arrays belong to the caller. Every node takes
   * snapshots, also if another node is the only writer.
   *
   * <p>A snapshot ends also while the registers are written constantly: the nodes that write them
   * then first take the snapshot for this node, which delays these writes by a few round trips. In
   * the statistics, each read of a register for a snapshot counts as a read. A node that helps
   * applies its own {@code synod.abd.max-value}, so give all nodes the same.
   *
   * @param names in any order; a repeated name counts once
   * @throws IllegalArgumentException in the stage, for an invalid name, for more than
   *     {@link #MAX_SNAPSHOT_REGISTERS} names, or if the names in UTF-8, the values and 8 bytes for
   *     each register are together above {@code synod.abd.max-value}
   * @throws UnsupportedOperationException in the stage, from the default implementation, which the
   *     nodes of Synod override
   */
  default CompletionStage<Map<String, byte[]>> snapshot(Collection<String> names) {
    return CompletableFuture.failedStage(
        new UnsupportedOperationException(getClass().getName() + " takes no snapshots"));
  }
}
