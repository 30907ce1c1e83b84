/**
 * Virtual time with its queue of events, clocks and timers; seeded randomness; and the hash of a
 * run.
 *
 * <p>May use the API, {@code oracle}, {@code trace}, and the kinds of faults, but no other part of
 * the simulator.
 */
@Internal
package io.synod.testkit.simulator.world;

import io.synod.api.Internal;
