/**
 * A typed application for the simulator: a bank with transactions, caches, watches and two
 * releases. It runs the shipped typed state machine and clients, each feature with its oracle.
 *
 * <p>May use the simulator and {@code synod-typed}. It has no threads and no real clock.
 */
package io.synod.tools.bank;
