/**
 * What a process puts around the algorithms of a node: its snapshots, its clients and its free
 * space. The runtime and the simulator both run this code, and pass in threads, clock and log.
 *
 * <p>May use the API, the algorithms and {@code files}. Never the runtime, a thread or a logger.
 */
@Internal
package io.synod.serving;

import io.synod.api.Internal;
