/**
 * What all measurements need to present their results. A {@code Series} holds them and becomes a
 * table, CSV or JSON; {@code Picture} draws it; {@code Numbers} has medians, rounding and formats.
 *
 * <p>May use {@code server.cli}, and no other package of the tools. Only this package draws.
 */
package io.synod.tools.report;
