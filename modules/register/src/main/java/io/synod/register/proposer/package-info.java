/**
 * The round-based register over a set of acceptors and a quorum system (Deconstructing Paxos,
 * figures 5 and 12): phase 1 for all instances at once, phase 2 with cumulative acknowledgements.
 * Requests are repeated until they are answered.
 *
 * <p>May use the API, {@code readlease} and {@code retransmission}. It reaches acceptors through
 * the API only.
 */
@Internal
package io.synod.register.proposer;

import io.synod.api.Internal;
