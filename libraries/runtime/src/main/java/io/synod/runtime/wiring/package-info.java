/**
 * Creates the parts of a node from its configuration, with Guice. {@code LayerPlugins} connects the
 * layers, for real nodes and for the simulator.
 */
@Internal
package io.synod.runtime.wiring;

import io.synod.api.Internal;
