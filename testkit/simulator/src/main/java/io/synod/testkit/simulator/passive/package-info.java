/** Simulated passive acceptors: disks, databases, buckets and shared storage. */
@Internal
package io.synod.testkit.simulator.passive;

import io.synod.api.Internal;
