/**
 * One run and its phases: faults, recovery, idle time, and a large command.
 *
 * <p>May use all other parts of the simulator, the algorithms and the oracles. None of these uses
 * it.
 */
@Internal
package io.synod.testkit.simulator.run;

import io.synod.api.Internal;
