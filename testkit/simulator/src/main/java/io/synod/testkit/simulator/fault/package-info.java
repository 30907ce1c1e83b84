/** Decides when each kind of fault happens, injects it, and repairs as an operator would. */
@Internal
package io.synod.testkit.simulator.fault;

import io.synod.api.Internal;
