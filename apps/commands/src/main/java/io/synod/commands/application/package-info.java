/**
 * What the commands ask of the program whose command line they are.
 *
 * <p>May use the runtime. Never a command.
 */
@Internal
package io.synod.commands.application;

import io.synod.api.Internal;
