/** Simulated clients, and the record of what they observe. */
@Internal
package io.synod.testkit.simulator.workload;

import io.synod.api.Internal;
