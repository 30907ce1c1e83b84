/**
 * The thread that runs the algorithms of a node, with its queue, timers and clock.
 *
 * <p>May use the API, {@code callbacks} and {@code security}. Never the algorithms, or another part
 * of a running node.
 */
@Internal
package io.synod.runtime.node.loop;

import io.synod.api.Internal;
