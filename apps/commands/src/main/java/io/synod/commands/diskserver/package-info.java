/**
 * The command that serves passive acceptors to processes that share no file system.
 *
 * <p>May use {@code cli}, {@code security}, and {@code storage.disk}, which has the server itself.
 * Never the runtime: it runs no node.
 */
@Internal
package io.synod.commands.diskserver;

import io.synod.api.Internal;
