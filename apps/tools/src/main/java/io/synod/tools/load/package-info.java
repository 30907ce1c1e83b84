/**
 * Load for measurements: a loop that keeps commands outstanding, and a cheap state machine for it.
 * {@code StolenTime} tells whether other machines on the host have disturbed a measurement.
 *
 * <p>May use the API, the clusters and {@code server.cli}. Never a command.
 */
package io.synod.tools.load;
