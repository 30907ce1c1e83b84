/**
 * {@code synod bench --peers}: measures Synod and other systems in turn, each in its own process
 * with the same flags. The other systems are built from {@code apps/benchmarks/}.
 */
package io.synod.tools.bench.peers;
