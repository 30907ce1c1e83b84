/**
 * The command {@code history}: checks recorded histories of clients for linearizability.
 *
 * <p>May use {@code testkit.linearizability} and {@code server.cli}. It starts no node.
 */
package io.synod.tools.history;
