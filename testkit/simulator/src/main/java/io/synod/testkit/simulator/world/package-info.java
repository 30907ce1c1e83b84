/** Virtual time, seeded randomness, and the hash of a run. */
@Internal
package io.synod.testkit.simulator.world;

import io.synod.api.Internal;
