/**
 * Creates the parts of a node from its configuration, with Guice. {@code LayerPlugins} connects the
 * layers, for real nodes and for the simulator.
 *
 * <p>May use {@code config}, {@code store} and {@code injection}, {@code io.synod.node},
 * {@code codec} and {@code security}. Never {@code runtime.node}, which starts what is created
 * here.
 */
@Internal
package io.synod.runtime.wiring;

import io.synod.api.Internal;
