/**
 * Sessions, which make each command take effect exactly once. This package has both their
 * replicated state, with the results that are kept for retries, and the unfinished commands at this
 * node.
 *
 * <p>May use {@code log}, {@code limits} and {@code retransmission}, and the replica's
 * {@code KeepAlive}. Never {@code apply}.
 */
@Internal
package io.synod.replication.session;

import io.synod.api.Internal;
