/**
 * One node without threads, clocks and I/O. {@link io.synod.node.NodeCore} lists its parts and
 * passes each message to one of them, {@link io.synod.node.LayerPlugins} connects the layers, and
 * {@link io.synod.node.DurabilityRule} decides which messages wait for the disk.
 *
 * <p>The sub-packages have what a node needs besides its layers:
 * <ul>
 * <li>{@code store} and {@code settings} check its store and its settings, also against those of
 *     its peers.
 * <li>{@code peers} knows the other members, and {@code leader} decides who should lead.
 * <li>{@code time} gives the log its time, and {@code plugin} serves the plugins.
 * <li>{@code status} explains the state of the node, from what the others report as a
 *     {@code finding}.
 * <li>{@code variant} resolves the names of variants, before there is a node.
 * </ul>
 *
 * <p>May use its sub-packages, {@code replication}, {@code reconfig} and {@code retransmission};
 * the other layers only through the API. The sub-packages never use this package.
 */
@Internal
package io.synod.node;

import io.synod.api.Internal;
