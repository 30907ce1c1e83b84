/**
 * Load for measurements: the kinds of {@code Traffic}, their warm-up, and a cheap state machine.
 * {@code StolenTime} tells whether other machines on the host have disturbed a measurement.
 *
 * <p>May use the API, the clusters and {@code server.cli}. Never a command.
 */
package io.synod.tools.load;
