/**
 * The costs that {@code explain} and {@code compare} show. Those of unknown modules are measured by
 * running their layers in virtual time, without the simulator, which a server does not contain.
 *
 * <p>May use the runtime's configuration and wiring, and the algorithms. Never a command.
 */
@Internal
package io.synod.commands.cost;

import io.synod.api.Internal;
