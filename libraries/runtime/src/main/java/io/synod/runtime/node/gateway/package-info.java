/** The requests of clients that are connected over the network. */
@Internal
package io.synod.runtime.node.gateway;

import io.synod.api.Internal;
