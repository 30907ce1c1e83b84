/**
 * The simulated disk of a node, with its journal and snapshots, and its faults.
 *
 * <p>May use the API, {@code files}, {@code serving}, {@code world}, and the kinds of faults. Never
 * a node.
 */
@Internal
package io.synod.testkit.simulator.disk;

import io.synod.api.Internal;
