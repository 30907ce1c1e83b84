/**
 * Atomic registers without consensus (Attiya, Bar-Noy, Dolev, "Sharing Memory Robustly in
 * Message-Passing Systems"; Lynch's slides, class 23): a replica at each node; reads and writes
 * take one or two round trips to quorums. All code runs on the loop of the node.
 *
 * <p>May use the API, {@code quorum} and {@code retransmission}. Never the layers of the log.
 */
@Internal(exceptDeprecated = {"AbdReplica", "JournalSpace"})
package io.synod.abd;

import io.synod.api.Internal;
