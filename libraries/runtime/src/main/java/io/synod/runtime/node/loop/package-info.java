/** The thread that runs the algorithms of a node, with its queue, timers and clock. */
@Internal
package io.synod.runtime.node.loop;

import io.synod.api.Internal;
