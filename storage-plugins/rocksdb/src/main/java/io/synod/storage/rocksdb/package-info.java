/**
 * A store whose journal is a RocksDB database: {@code db}, next to the files that every store in a
 * directory has ({@code identity}, {@code lock}, {@code durable-end}, snapshots; see
 * {@link io.synod.storage.file.DirectoryStorage}).
 *
 * <p>Records are written through the write-ahead log of the database, and forcing the journal means
 * syncing that log. After a crash the database recovers to a point in time: up to the first bad
 * entry of its log. {@code durable-end} shows whether this removed a torn tail or durable records,
 * as for the storage {@code file}. This is checked before the database is opened for writing, so
 * that a damaged database is not changed.
 *
 * <p>May use the API, {@code files}, {@code storage.file}, {@code security} and RocksDB.
 */
@Internal
package io.synod.storage.rocksdb;

import io.synod.api.Internal;
