/**
 * A running host: gives a {@code HostCore} its loop, port and store, and its replicas their
 * threads. {@code HostProcess} starts and ends it; {@code HostHandle} is what the program calls.
 * {@code StoppedHosts} recovers groups from the directories of hosts that do not run.
 *
 * <p>May use {@code store}, {@code node}, {@code config}, {@code wiring} and the algorithms.
 */
@Internal(except = {StoppedHosts.class, SurvivingGroup.class})
package io.synod.runtime.host;

import io.synod.api.Internal;
