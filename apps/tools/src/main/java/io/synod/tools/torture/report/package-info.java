/**
 * What happened during a run: the timeline, the status and the heap of the nodes, and the result,
 * for the terminal and as an HTML file.
 *
 * <p>May use {@code cluster}, {@code network} and {@code workload}. Never the faults.
 */
package io.synod.tools.torture.report;
