/**
 * Makes links usable that may lose messages: repeats a request until it is answered, and says
 * whether a peer is alive ({@code FailureDetector}). It also has two small rules that several
 * layers share: {@code ClockDrift} for leases, and {@code VoteDelivery}, which selects the nodes
 * that count votes. All layers take their timing from {@code Schedule} and {@code Durations}.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.retransmission;

import io.synod.api.Internal;
