/**
 * {@code synod bench --peers}: measures Synod and other systems in turn, each in its own process
 * with the same flags. The other systems are built from {@code apps/benchmarks/}.
 *
 * <p>May use {@code scenario}, {@code cluster}, {@code load}, {@code report} and
 * {@code server.cli}. It knows the other systems only as a {@code ComparedSystem}.
 */
package io.synod.tools.bench.peers;
