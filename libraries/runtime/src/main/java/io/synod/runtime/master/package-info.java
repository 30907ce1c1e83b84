/**
 * The Redis client with which a node reaches its configuration master. Its methods block.
 *
 * <p>May use {@code reconfig.master} and {@code security}, but no other package of the runtime.
 */
@Internal
package io.synod.runtime.master;

import io.synod.api.Internal;
