/** The state machines that simulated nodes replicate, and the checks around them. */
@Internal
package io.synod.testkit.simulator.machine;

import io.synod.api.Internal;
