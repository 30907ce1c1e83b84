/**
 * Makes links usable that may lose messages: repeats a request until it is answered. {@code
 * VoteDelivery} selects the nodes that get the votes.
 *
 * <p>May use the API and {@code timing}.
 */
@Internal
package io.synod.peers.retransmission;

import io.synod.api.Internal;
