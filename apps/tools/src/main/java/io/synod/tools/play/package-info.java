/**
 * The command {@code play}: a small cluster of real nodes in this process, which a page in the
 * browser shows and disturbs. Nodes report what they have on disk, because their plugins are
 * wrapped.
 *
 * <p>May use {@code cluster} and {@code load}, the server's HTTP port and dashboard, and the
 * internals of the nodes that it shows. For its diagrams it may use {@code sim} and the simulator.
 */
package io.synod.tools.play;
