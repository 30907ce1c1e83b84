/**
 * Connects the algorithms with the journal, the network, passive acceptors and the master.
 *
 * <p>May use {@code loop}, {@code monitor} and {@code snapshot}, the runtime's {@code config},
 * {@code wiring} and {@code master}, and the algorithms. Never the requests, or the classes that
 * start a node.
 */
@Internal
package io.synod.runtime.node.io;

import io.synod.api.Internal;
