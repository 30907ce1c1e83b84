/**
 * {@code synod bench --typed}: the same map with records and with bytes.
 *
 * <p>May use {@code scenario}, {@code cluster}, {@code load} and {@code report}, and the plan of
 * {@code bench}. Never its other measurements.
 */
package io.synod.tools.bench.typed;
