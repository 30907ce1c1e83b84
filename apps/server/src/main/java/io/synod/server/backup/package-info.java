/**
 * {@code synod backup}, which downloads a backup from an admin port, and {@code synod restore},
 * which makes a store of it, or the groups of running hosts with any number of shards.
 *
 * <p>May use {@code cli}, {@code command}, {@code admin.client}, {@code kv}, {@code shards} and the
 * slots of {@code resp}, the runtime, which has the format, and the storage {@code file}.
 */
package io.synod.server.backup;
