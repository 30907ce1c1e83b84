/**
 * The other members as one node sees them: whom it talks to, and what they report of themselves.
 *
 * <p>May use {@code finding} and {@code reconfig}, and no other part of the node.
 */
@Internal
package io.synod.node.peers;

import io.synod.api.Internal;
