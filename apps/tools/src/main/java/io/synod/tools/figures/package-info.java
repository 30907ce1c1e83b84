/**
 * The command {@code figures}: repeats the measurements of "Deconstructing Paxos". Each
 * {@code Figure} measures its curves, and says whether they have the shape that the paper
 * describes.
 *
 * <p>May use {@code scenario}, {@code cluster}, {@code load} and {@code report}, and the physical
 * limits of {@code bench}.
 */
package io.synod.tools.figures;
