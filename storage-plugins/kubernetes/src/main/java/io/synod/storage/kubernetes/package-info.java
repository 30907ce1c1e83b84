/**
 * Passive acceptors in ConfigMaps of Kubernetes.
 *
 * <p>May use the API and Jackson only. The acceptor's logic is in {@code api.passive}.
 */
@Internal
package io.synod.storage.kubernetes;

import io.synod.api.Internal;
