/**
 * The requests of clients that are connected over the network. It passes them to the replica,
 * answers them, and tells clients which node can serve them.
 *
 * <p>May use {@code space} and the algorithms. Never {@code host} or {@code snapshot}.
 */
@Internal
package io.synod.serving.gateway;

import io.synod.api.Internal;
