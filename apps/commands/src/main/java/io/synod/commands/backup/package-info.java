/**
 * {@code synod backup}, which downloads a backup from an admin port, and {@code synod restore},
 * which makes a store of it, or the groups of running hosts.
 *
 * <p>May use {@code application}, {@code cli}, {@code client}, {@code node}, the runtime, which has
 * the format, and the storage {@code file}.
 */
@Internal
package io.synod.commands.backup;

import io.synod.api.Internal;
