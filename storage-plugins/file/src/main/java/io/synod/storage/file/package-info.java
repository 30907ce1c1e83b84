/**
 * A store in a directory: {@code identity} (the owner), {@code lock}, {@code durable-end} (the last
 * forced position), {@code journal-<first position>.seg} and {@code snapshot-<last>.snap}.
 *
 * <p>How recovery distinguishes a torn tail from damage. Three facts limit what was ever reported
 * durable:
 * <ol>
 *   <li>{@code durable-end} is rewritten after each force, before any listener is notified. The
 *   file itself is not forced. So it is exact after a crash of the process. After a loss of power
 *   it may be too low, but never too high.
 *   <li>Marks between the records say up to which position everything was durable when they were
 *   written. A mark is written with every group of records that follows a force.
 *   <li>A segment is forced before the next one is created, and the creation of a segment is
 *   recorded in {@code durable-end} and forced. So only the last segment can be torn.
 * </ol>
 * If any of these says that the first bad record had been durable, it is refused as damage.
 * Otherwise the journal is cut there. Damage stays undetected only if two faults coincide: a loss
 * of power before {@code durable-end} is written back, and damage in the last forced groups.
 *
 * <p>May use the API, {@code security} and {@code legacy}. Never another storage; they build on
 * this one.
 */
@Internal(except = {
    DirectoryStorage.class, DirectoryStoragePlugin.class, DurableEndFile.class,
    FileStoragePlugin.class, JournalBackend.class, RecordStore.class, ThreadedJournal.class
})
package io.synod.storage.file;

import io.synod.api.Internal;
