/**
 * All layers take their timing from {@code Schedule} and {@code Durations}. {@code ClockDrift} has
 * the rule that all leases share.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.peers.timing;

import io.synod.api.Internal;
