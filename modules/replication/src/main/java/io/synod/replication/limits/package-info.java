/**
 * The keys for the limits and time-outs that all parts of a replica obey, and the watch on requests
 * that get no answer.
 *
 * <p>May use {@code log}, and no other part of the replica.
 */
@Internal
package io.synod.replication.limits;

import io.synod.api.Internal;
