/** The Redis client with which a node reaches its configuration master. Its methods block. */
@Internal
package io.synod.runtime.master;

import io.synod.api.Internal;
