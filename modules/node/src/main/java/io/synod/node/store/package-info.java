/**
 * Decides whether a store may vote: finds an empty store, an old copy, and a log that differs.
 * {@code StoreStatus} has the rule, and {@code StoreChecks} runs the checks.
 *
 * <p>May use {@code finding}, {@code replication}, {@code reconfig} and {@code retransmission}, and
 * no other part of the node.
 */
@Internal
package io.synod.node.store;

import io.synod.api.Internal;
