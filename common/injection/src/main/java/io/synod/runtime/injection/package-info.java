/**
 * Applies the Guice bindings of an application to plugins. Nodes, the simulator and the contract
 * tests share it, so that the same bindings mean the same everywhere.
 *
 * <p>May use the API and Guice only. Never the rest of the runtime, which the simulator does not
 * have.
 */
@Internal
package io.synod.runtime.injection;

import io.synod.api.Internal;
