/**
 * {@code synod bench --failover}: measures how long writes pause when a process is killed or goes
 * silent.
 *
 * <p>May use {@code cluster}, {@code load} and {@code report}, and the plan of {@code bench}. Never
 * its other measurements.
 */
package io.synod.tools.bench.failover;
