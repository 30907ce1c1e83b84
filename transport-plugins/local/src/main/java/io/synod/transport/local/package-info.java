/**
 * Transport between nodes and clients of one process. Messages are passed as objects, which is safe
 * because they are immutable. For embedded tests, the demo and quick trials.
 */
@Internal
package io.synod.transport.local;

import io.synod.api.Internal;
