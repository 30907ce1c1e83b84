/** Simulated links, and their faults. */
@Internal
package io.synod.testkit.simulator.network;

import io.synod.api.Internal;
