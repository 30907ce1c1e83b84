/**
 * Passive acceptors in etcd: a store with conditional writes, over its JSON gateway or gRPC.
 *
 * <p>May use the API and Jackson only. The acceptor's logic is in {@code api.passive}.
 */
@Internal
package io.synod.storage.etcd;

import io.synod.api.Internal;
