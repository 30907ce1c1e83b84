/**
 * Simulated links, and their faults: messages are delayed, lost and duplicated, and links are cut.
 *
 * <p>May use the API, {@code world}, {@code oracle}, {@code trace}, and the options of a run. Never
 * a node.
 */
@Internal
package io.synod.testkit.simulator.network;

import io.synod.api.Internal;
