/**
 * The entries of the log: their format, their checks and digests, and their way to the leader.
 *
 * <p>May use the API and {@code legacy}, and no other part of the replica.
 */
@Internal
package io.synod.replication.log;

import io.synod.api.Internal;
