/**
 * {@code synod bench --move}: measures a change of all members under load. Other systems take part
 * through {@code ReconfigurableSystem}.
 *
 * <p>May use {@code scenario}, {@code cluster}, {@code load} and {@code report}, and the plan and
 * the physical limits of {@code bench}. Never its other measurements.
 */
package io.synod.tools.bench.move;
