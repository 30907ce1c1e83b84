/**
 * Spreads the keys of a backup over the shards of new hosts, whatever their number.
 *
 * <p>May use {@code kv}, {@code shards}, the slots of {@code resp}, and the runtime.
 */
package io.synod.server.backup;
