/**
 * Wrappers around the layers of a node, which alter them or report to the oracles.
 *
 * <p>May use the simulator's own types, {@code oracle} and the algorithms, but no other part of the
 * simulator.
 */
@Internal
package io.synod.testkit.simulator.layer;

import io.synod.api.Internal;
