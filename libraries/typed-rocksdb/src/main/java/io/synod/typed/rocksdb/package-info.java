/**
 * Typed state machines whose tables are in RocksDB. The key-value server uses the same store.
 *
 * <p>May use the API, {@code typed}, {@code files} and RocksDB. Never the runtime.
 */
@Internal(except = RocksStateMachine.class)
package io.synod.typed.rocksdb;

import io.synod.api.Internal;
