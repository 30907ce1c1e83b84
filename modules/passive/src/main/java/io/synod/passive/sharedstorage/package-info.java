/**
 * Lampson's passive memory under a lease (handout 18): an acceptor in storage that can neither
 * compare nor refuse. All processes use one block. The process that holds the lease for writing
 * reads the block, runs the acceptor's code and writes the result. The lease needs only plain reads
 * and writes of the same storage: timed mutual exclusion (Fischer) with a record that expires
 * (Chockler and Malkhi, Light-weight leases for storage-centric coordination).
 * <pre>
 * read the lock record --- free: released, mine, or unchanged on my clock for a whole term
 *   write my own record    (started within W after that read began; the term begins at this start)
 *   wait 2 W               (after the write has returned)
 *   read again --- mine: the lease is held until the term ends; it is renewed by writing again
 *     write the block      (started only while more than W is left)
 * </pre>
 *
 * <p><b>Why only one process writes at a time.</b> Let W be the longest time from the start of any
 * write to its last effect, and let every clock run at a rate between 1 - d and 1 + d of true time.
 * To wait until x has passed on every other clock, a process waits {@code x (1 + d) / (1 - d)} on
 * its own.
 * <ul>
 * <li>Two processes B and C claim a free record. Let B's record take effect at time e. C's record
 * takes effect at most W after its write started, and that write started at most W after C began to
 * read the record. If C began to read before e, C's record is there by e + 2 W. B reads 2 W after
 * its own write has returned, so it finds C's record or a later one. If C began to read after e, it
 * has seen B's record.
 * <li>A process claims the lease while another one holds it. The holder's term begins at the
 * <i>start</i> of its write. The others count a whole term from the time when they first <i>saw</i>
 * the record, and then read again. Everything that the holder started has taken effect by the end
 * of the term, including a renewal, which the last read shows.
 * <li>A write has not returned within W on the clock of its writer. The limit W may be violated, so
 * the writer gives up the lease and treats the result as unknown.
 * </ul>
 *
 * <p>The start of a write is the reading of the clock that allowed it. If the process is suspended
 * between this reading and the write, that time is part of W. If a write takes longer than W, it
 * may overwrite data of the next holder: then a promise or vote that was already answered is lost.
 *
 * <p>The request record is only a hint: a waiting process writes it, and the holder releases the
 * lease when it changes.
 *
 * <p>May use the API only. The plugin {@code storage.disk} does the reads and writes.
 */
@Internal(except = LockTimings.class)
package io.synod.passive.sharedstorage;

import io.synod.api.Internal;
