/**
 * Leadership with a lease (Lampson, handout 18): the leader holds a lease that a quorum of the
 * voters has granted to it alone for a limited time. The voters need no stable storage: a voter
 * that starts grants nothing for the longest duration of a lease, so that every lease it granted
 * before the restart has expired.
 * <pre>
 * candidate --- RequestLease ---&gt; voters:  grant it to no other node for this time
 * candidate &lt;-- LeaseGranted ---- voter
 * holder ------ RequestLease ---&gt; members: the same, and says that it holds the lease
 * holder ------ LeaseReleased --&gt; members: the lease ends early
 * </pre>
 *
 * <p><b>At most one node holds the lease at a time</b>, under one configuration. Any two sets of
 * voters that are enough share a voter, because each contains a read quorum and a write quorum.
 * That voter grants the lease to one node at a time, for D on its own clock. This is at least D /
 * (1 + d) of true time if no clock is wrong by more than d. The holder counts from the sending of
 * its request and uses a grant for U on its own clock, which is at most U / (1 - d) of true time. U
 * is {@link io.synod.peers.timing.ClockDrift#usable}, so the holder stops first. A voter that a
 * new configuration adds waits like one that starts.
 *
 * <p>During a change of members, or if clocks exceed their limit, two nodes may hold a lease for a
 * while. Then the ballots decide, as with every other election: the safety of the log never depends
 * on a lease.
 *
 * <p>Ω, confirmed by a quorum, selects the candidate that requests the lease. So a node that comes
 * back does not become a candidate while another one holds the lease.
 *
 * <p>May use the API, {@code omega} and {@code retransmission}. Never the layers of the log.
 */
@Internal
package io.synod.election.lease;

import io.synod.api.Internal;
