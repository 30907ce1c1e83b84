/**
 * Round-based consensus over the register. The classic mode (figure 6) reads and writes for every
 * round of proposals. The fast mode (figure 21; the paper calls it Fast Paxos, others call it
 * Multi-Paxos) reads once and then only writes.
 * <pre>
 * lead:     read(k) -- fetch missing decisions -- 1c(k) -- ready
 * propose:  fast     write(k, v)
 *           classic  k := next ballot; read(k) -- 1c(k) together with write(k, v)
 * </pre>
 *
 * <p>The proposer that both modes share is {@link io.synod.api.consensus.AbstractConsensus}.
 *
 * <p>May use the API and the layers below it. Never {@code broadcast} or an election.
 */
@Internal
package io.synod.consensus;

import io.synod.api.Internal;
