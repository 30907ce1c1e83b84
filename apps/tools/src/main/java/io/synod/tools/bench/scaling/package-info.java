/**
 * {@code synod bench scaling}: measures how throughput, latency and processor time depend on the
 * size of commands, the number of nodes and clients, the time under load, and the size of the
 * state.
 */
package io.synod.tools.bench.scaling;
