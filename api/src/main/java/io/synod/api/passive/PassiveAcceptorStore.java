package io.synod.api.passive;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import java.util.List;
import java.util.Optional;

/**
 * The connection of one process to a passive acceptor, such as a disk or a database. A plugin makes
 * it for one scheme of addresses. One thread uses it. Every method may block, but must fail after a
 * timeout. After a failure the caller closes it, and opens it again later. A node that
 * closes interrupts a method that still blocks after a second; it must not begin a write then.
 */
public interface PassiveAcceptorStore extends AutoCloseable {
  /**
   * Identifies the store at that address. The number is drawn when the store is created, so that
   * another store there is recognized.
   */
  Incarnation incarnation();

  /**
   * The records of this process's own earlier steps, or of the steps of all processes. A write that
   * an earlier connection of this process had started is either contained in them, or will never
   * take effect.
   */
  List<DurableRecord> own() throws StorageException;

  /**
   * Writes the step, then reads. The step is durable before the reading begins, so of two steps of
   * different processes at least one sees the other. If the promise in the result is above the
   * ballot of the step, the step is refused. A refused step may or may not be written, but none of
   * its votes replaces a vote in a higher ballot.
   *
   * @throws StorageException if the step may not be written, or the store could not be read;
   *     the message names the place
   */
  MergedBlocks writeThenRead(BlockUpdate update) throws StorageException;

  /**
   * This process will soon write votes, for which commands then wait. Does now what would make the
   * first write slow, such as taking a lease. Called again and again while the process prepares a
   * change of members. It changes no promise or vote. The default does nothing.
   */
  default void prepareWrites() throws StorageException {}

  /**
   * How many bytes of further votes fit into the acceptor, as far as this process knows, if the
   * next step deletes the votes up to {@code durablePrefix}.
   */
  default long room(InstanceId durablePrefix) {
    return Long.MAX_VALUE;
  }

  /**
   * The note of this process; empty if the store keeps none. Does not block. A witness without
   * notes cannot recognize an old copy of a disk, so after a restart of all machines the service
   * waits for a quorum of them.
   */
  default Optional<ProcessNote> note() {
    return Optional.empty();
  }

  /**
   * Gives the acceptor to that cluster unless it has one, and returns the one that it has then. Of
   * two calls that race, one wins, and its id is durable when it returns. With
   * {@link ClusterId#NONE} it only reads. The default keeps no id and returns nothing; such
   * an acceptor can tell clusters only by their names.
   */
  default Optional<ClusterId> claim(ClusterId cluster) throws StorageException {
    return Optional.empty();
  }

  @Override
  void close();
}
