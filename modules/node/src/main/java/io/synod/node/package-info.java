/**
 * One node without threads, clocks and I/O. {@link io.synod.node.NodeCore} passes each message to
 * its layer, {@link io.synod.node.LayerPlugins} connects the layers, and {@link
 * io.synod.node.DurabilityRule} decides which messages wait for the disk. The other classes check
 * stores, logs and clocks of the members.
 */
@Internal
package io.synod.node;

import io.synod.api.Internal;
