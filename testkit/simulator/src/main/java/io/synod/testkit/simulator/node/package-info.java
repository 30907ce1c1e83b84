/** Simulated processes: nodes with all their restarts, and the configuration master. */
@Internal
package io.synod.testkit.simulator.node;

import io.synod.api.Internal;
