/**
 * Says whether a peer is alive. {@code PeerRecords} has what this node has heard, and {@code
 * FailureDetector} has each question about it, with its threshold.
 *
 * <p>May use the API and {@code timing}.
 */
@Internal
package io.synod.peers.liveness;

import io.synod.api.Internal;
