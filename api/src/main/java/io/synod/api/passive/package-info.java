/**
 * Acceptors that are not processes: disks and databases. They run no code of the protocol. Each
 * process writes its own part and reads what the others wrote (Disk Paxos; figure 18 of
 * Deconstructing Paxos).
 *
 * <p>May use {@code model}, {@code storage}, {@code plugin}, and the encoding of {@code transport}.
 * Never a layer.
 */
package io.synod.api.passive;
