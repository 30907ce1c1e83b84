/** The threads that write, copy and hash the state, away from the loop. */
@Internal
package io.synod.runtime.node.snapshot;

import io.synod.api.Internal;
