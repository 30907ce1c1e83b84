/**
 * {@code synod bench scaling}: measures how throughput, latency and processor time depend on the
 * size of commands, the number of nodes and clients, the time under load, and the size of the
 * state.
 *
 * <p>May use {@code scenario}, {@code cluster}, {@code load} and {@code report}, the runtime, and
 * the server for its Redis port. Never the other measurements of {@code bench}.
 */
package io.synod.tools.bench.scaling;
