/**
 * Simple layers, disks and clocks for tests of single algorithms.
 *
 * <p>May use the API, {@code quorum} and {@code retransmission}. Never a layer, whose tests use
 * this package.
 */
package io.synod.testkit.fake;
