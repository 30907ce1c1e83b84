/**
 * Draws combinations of features from a seed, and counts which pairs of them have met.
 *
 * <p>May use the simulator and the typed application in {@code bank}.
 */
package io.synod.tools.mix;
