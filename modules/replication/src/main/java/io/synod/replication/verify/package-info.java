/** Compares the states of the replicas by their hashes. */
@Internal
package io.synod.replication.verify;

import io.synod.api.Internal;
