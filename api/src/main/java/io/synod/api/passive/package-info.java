/**
 * Acceptors that are not processes: disks and databases. They run no code of the protocol. Each
 * process writes its own part and reads what the others wrote (Disk Paxos; figure 18 of
 * Deconstructing Paxos).
 *
 * <p>May use {@code model}, {@code storage}, {@code plugin}, and the encoding of {@code transport}.
 * Never a layer.
 */
@Internal(except = {
    AcceptorSummary.class, BlockUpdate.class, ConditionalAcceptor.class, ConditionalStore.class,
    ConditionalStorePlugin.class, MergedBlocks.class, PassiveAcceptorStore.class,
    ProcessBlock.class, ProcessNote.class, ServiceUrl.class, StoredClusterId.class,
    TimedRequest.class
})
package io.synod.api.passive;

import io.synod.api.Internal;
