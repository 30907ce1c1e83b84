/**
 * The client with which the command line asks an admin port, and the options that say where and as
 * whom it connects.
 *
 * <p>May use {@code cli}, {@code security}, and the requests that {@code admin} defines. Never a
 * command.
 */
@Internal
package io.synod.commands.client;

import io.synod.api.Internal;
