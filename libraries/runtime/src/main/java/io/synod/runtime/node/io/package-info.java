/** Connects the algorithms with the journal, the network, passive acceptors and the master. */
@Internal
package io.synod.runtime.node.io;

import io.synod.api.Internal;
