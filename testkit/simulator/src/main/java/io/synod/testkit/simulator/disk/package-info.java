/** The simulated disk of a node, and its faults. */
@Internal
package io.synod.testkit.simulator.disk;

import io.synod.api.Internal;
