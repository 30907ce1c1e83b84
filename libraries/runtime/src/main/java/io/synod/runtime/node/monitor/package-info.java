/**
 * Measures a node, and watches its heap, its disk and its certificate.
 *
 * <p>May use the configuration, {@code security}, {@code serving}, the log of {@code wiring} and
 * the algorithms, and no other part of a running node.
 */
@Internal
package io.synod.runtime.node.monitor;

import io.synod.api.Internal;
