/**
 * The acceptor, and the options of the slot register. All variants use the same acceptor
 * (Deconstructing Paxos, figures 5 and 12; PCon's Phase1b, Phase1c and Phase2b). They differ in
 * what it persists before it answers. The proposer's side is in {@code proposer}, and the leases
 * for reads are in {@code readlease}.
 *
 * <p>May use its sub-packages, the API, {@code quorum} and {@code retransmission}. Never the layers
 * above it.
 */
@Internal
package io.synod.register;

import io.synod.api.Internal;
