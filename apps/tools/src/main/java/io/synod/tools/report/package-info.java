/**
 * What all measurements need to present their results. A {@code Row} has named values, and a
 * {@code Report} writes rows as tables, JSON and charts. {@code Samples} and {@code Numbers} have
 * medians, rounding and formats.
 *
 * <p>May use {@code server.cli}, and no other package of the tools. Only this package draws.
 */
package io.synod.tools.report;
