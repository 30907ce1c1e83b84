/**
 * Everything that an algorithm needs from its environment: journal, messages, timers, clocks,
 * snapshots. The runtime implements it once, and the simulator once.
 *
 * <p>May use {@code model}, {@code message} and {@code storage}. Never a layer.
 */
package io.synod.api.effect;
