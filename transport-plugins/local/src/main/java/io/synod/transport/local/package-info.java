/**
 * Transport between nodes and clients of one process. Messages are passed as objects, which is safe
 * because they are immutable. For embedded tests, the demo and quick trials.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.transport.local;

import io.synod.api.Internal;
