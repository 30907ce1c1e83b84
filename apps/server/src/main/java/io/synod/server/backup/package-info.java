/**
 * {@code synod backup}, which downloads a backup from an admin port, and {@code synod restore},
 * which makes a store of it.
 *
 * <p>May use {@code cli}, {@code command}, {@code admin.client} and {@code kv}, the runtime, which
 * has the format, and the storage {@code file}.
 */
package io.synod.server.backup;
