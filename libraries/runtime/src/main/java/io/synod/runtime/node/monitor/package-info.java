/**
 * Measures a node, and watches its heap, its disk and its certificate. It decides whether there is
 * space for more commands.
 *
 * <p>May use the configuration, {@code security} and the algorithms, and no other part of a running
 * node.
 */
@Internal
package io.synod.runtime.node.monitor;

import io.synod.api.Internal;
