/**
 * The key-value state machine behind the Redis port. Commands are bytes
 * ({@link io.synod.server.kv.KvCodec}), results are RESP replies, and the state is in copy-on-write
 * shards, so that a snapshot delays no command. Nothing here reads a clock: keys expire by the
 * log's time.
 *
 * <p>May use the API, {@code legacy}, and the backups of the runtime.
 */
package io.synod.server.kv;
