/**
 * The code that a process runs for a passive acceptor: Disk Paxos (figure 18 of Deconstructing
 * Paxos) and Lampson's compare-and-swap acceptors.
 */
@Internal
package io.synod.passive;

import io.synod.api.Internal;
