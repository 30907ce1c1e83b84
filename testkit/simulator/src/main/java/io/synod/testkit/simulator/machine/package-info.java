/**
 * The state machines that simulated nodes replicate, and the checks around them.
 *
 * <p>May use the API, {@code world}, {@code oracle} and {@code linearizability}. Never a node.
 */
@Internal
package io.synod.testkit.simulator.machine;

import io.synod.api.Internal;
