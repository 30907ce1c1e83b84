/**
 * The requests of clients that are connected over the network. It passes them to the replica,
 * answers them, and tells clients which node can serve them.
 *
 * <p>May use {@code loop} and {@code monitor}, and the algorithms. Never the classes that start a
 * node.
 */
@Internal
package io.synod.runtime.node.gateway;

import io.synod.api.Internal;
