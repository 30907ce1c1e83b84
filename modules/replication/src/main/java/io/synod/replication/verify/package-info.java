/**
 * Compares the states of the replicas by their hashes.
 *
 * <p>May use {@code apply} and the parts below it. It never changes the state.
 */
@Internal
package io.synod.replication.verify;

import io.synod.api.Internal;
