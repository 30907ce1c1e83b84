/**
 * The code that a process runs for a passive acceptor: Disk Paxos (figure 18 of Deconstructing
 * Paxos) and Lampson's compare-and-swap acceptors.
 *
 * <p>{@code ConditionalAcceptor} itself is in {@code api.passive}, and its test in
 * testkit/contracts.
 *
 * <p>May use the API, {@code retransmission}, and {@code register}, whose acceptor it runs. The
 * stores are plugins; never one of them.
 */
@Internal
package io.synod.passive;

import io.synod.api.Internal;
