/**
 * The other members as one node sees them: whom it talks to, and what they report of themselves.
 */
@Internal
package io.synod.node.peers;

import io.synod.api.Internal;
