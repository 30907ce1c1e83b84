/**
 * What a host adds: it leads each client to the gateway of a replica, and adapts variants.
 *
 * <p>May use {@code gateway} and the algorithms. Never {@code snapshot}.
 */
@Internal
package io.synod.serving.host;

import io.synod.api.Internal;
