/**
 * Simulated passive acceptors: disks, databases, buckets and shared storage.
 *
 * <p>May use {@code world}, {@code oracle}, {@code codec}, and the algorithms of passive acceptors.
 * Never a node or a storage plugin.
 */
@Internal
package io.synod.testkit.simulator.passive;

import io.synod.api.Internal;
