/**
 * Programs that use the shipped client or embed a node, and the record of what they observe.
 *
 * <p>May use {@code node}, {@code machine} and {@code world}, {@code client.core}, {@code oracle}
 * and {@code linearizability}. Never {@code fault} or {@code run}.
 */
@Internal
package io.synod.testkit.simulator.workload;

import io.synod.api.Internal;
