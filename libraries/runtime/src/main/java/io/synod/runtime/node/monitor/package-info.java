/** Measures a node, and watches its heap, its disk and its certificate. */
@Internal
package io.synod.runtime.node.monitor;

import io.synod.api.Internal;
