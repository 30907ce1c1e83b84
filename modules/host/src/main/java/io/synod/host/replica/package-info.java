/**
 * What surrounds one node in a host: it lets the node rest, and carries out the master's moves.
 * Everything here runs on the loop of that replica.
 *
 * <p>May use {@code directory}, {@code node} and {@code reconfig}.
 */
@Internal
package io.synod.host.replica;

import io.synod.api.Internal;
