/** The time of the log: this node's estimate, the comparison of clocks, and deadlines. */
@Internal
package io.synod.node.time;

import io.synod.api.Internal;
