/**
 * Total order broadcast (Deconstructing Paxos, figure 9): puts messages into batches, runs several
 * instances at a time, delivers in order without gaps, and fetches missed decisions or a snapshot
 * from any peer.
 * <pre>
 * broadcast(m) -- queue -- batch -- propose -- decided -- deliver
 *                          leader --- Decided / next 2a ---&gt; others: deliver
 *                          behind --- CatchUpClient --&gt; any peer
 * </pre>
 *
 * <p>May use the API, {@code retransmission} and the layers below it. Never {@code replication}; it
 * knows the election through the API only.
 */
@Internal
package io.synod.broadcast;

import io.synod.api.Internal;
