/**
 * Applies the Guice bindings of an application to plugins. Nodes, the simulator and the contract
 * tests share it, so that the same bindings mean the same everywhere.
 */
@Internal
package io.synod.runtime.injection;

import io.synod.api.Internal;
