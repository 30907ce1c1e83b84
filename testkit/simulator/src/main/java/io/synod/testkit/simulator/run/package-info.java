/**
 * The driver of all runs, the subjects with nodes, and their phases.
 *
 * <p>May use all other parts of the simulator except {@code host}, the algorithms and the oracles.
 */
@Internal
package io.synod.testkit.simulator.run;

import io.synod.api.Internal;
