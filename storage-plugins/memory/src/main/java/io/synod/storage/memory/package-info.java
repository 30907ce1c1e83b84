/**
 * A store in heap memory, for tests and for nodes that recover only from their peers.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.storage.memory;

import io.synod.api.Internal;
