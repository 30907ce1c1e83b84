/**
 * The option {@code master}: a separate consensus group knows the configuration of each era, and
 * which era is complete, as in Vertical Paxos (Lamport, Malkhi, Zhou; figure 4).
 *
 * <p>A leader that has registered its ballot b reads everything that may have been chosen below b,
 * for this reason: an era is decided only in a ballot that is not below any registered one. An era
 * in which acceptors vote in lower ballots was therefore decided before b was registered, and the
 * leader of b was told about it. An era that is decided later is decided in a ballot above b, whose
 * leader reads the votes of b. If the answer to a registration shows a higher ballot, the leader
 * does not use its own.
 *
 * <p>{@code KeyCheck} keeps a node from using the key of another cluster, or an outdated one.
 *
 * <p>May use {@code reconfig}, {@code change} and {@code retransmission}. It reaches the master
 * through the API only.
 */
@Internal(except = {MasterCommand.class, MasterState.class})
package io.synod.reconfig.master;

import io.synod.api.Internal;
