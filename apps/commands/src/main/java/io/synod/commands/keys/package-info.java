/**
 * {@code synod keys}, which creates the certificates of a cluster and its file of users.
 *
 * <p>May use {@code security}, {@code cli}, {@code runtime.config}, Netty and Bouncy Castle. Never
 * a port or another command.
 */
@Internal
package io.synod.commands.keys;

import io.synod.api.Internal;
