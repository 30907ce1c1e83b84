/**
 * Read leases (Lampson, handout 18): while the leader holds a lease, no other node can become
 * leader. So the leader can answer linearizable reads from its own state without asking other
 * nodes.
 * <pre>
 * leader --- RequestReadLease --&gt; acceptor: for this time on my clock, I ignore the 1a's and
 * leader &lt;-- ReadLeaseGranted --- acceptor  1c's of all other proposers
 * </pre>
 *
 * <p><b>Why it is safe.</b> Let D be the requested duration, and let every clock run at a rate
 * between 1 - d and 1 + d of true time. The leader reads its clock when it <i>sends</i> the
 * request. The acceptor receives it later, and ignores others for D on its own clock, which is at
 * least D / (1 + d) of true time. The leader uses the grant for U on its own clock, counted from
 * the sending, which is at most U / (1 - d) of true time. So the leader stops first if
 * {@code U / (1 - d) <= D / (1 + d)}, that is, if {@code U = D * (1 - d) / (1 + d)}.
 * {@code U = D * (1 - d)} would not be enough, because one clock may be slow while the other is
 * fast.
 *
 * <p>The leader holds the lease while the grants of a <i>write quorum</i> are valid. Every read
 * quorum intersects it, so no other proposer can complete phase 1 during that time. No other
 * proposer has completed phase 1 of a higher ballot before either: an acceptor in both quorums
 * would have refused the lease, because it grants one only in the ballot that it has promised. The
 * leader knows everything that was chosen in lower ballots once its own ballot has started and
 * those instances are decided.
 *
 * <p>An acceptor grants the lease to the <i>proposer</i>, not to one ballot. So the next ballots of
 * this leader continue, and after a restart the leader need not wait for its own lease. It ended
 * its use of the lease before it began another ballot.
 *
 * <p>May use the API and {@code retransmission}. Never the acceptor or the proposer; they use this
 * package.
 */
@Internal
package io.synod.register.readlease;

import io.synod.api.Internal;
