/**
 * Shared by all commands: tables, the JSON line, progress on a terminal, exit codes. {@code Tool}
 * is the interface with which another jar adds a command.
 *
 * <p>May use {@code security} and {@code quorum}, but no other package of the commands.
 */
@Internal
package io.synod.commands.cli;

import io.synod.api.Internal;
