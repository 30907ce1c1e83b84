/**
 * Replays the logs of a user's simulation in other JVMs, to find what depends on the JVM. Begin
 * with {@code JvmCheck}.
 *
 * <p>May use {@code machine}, the oracles and {@code synod-typed}.
 */
@Internal
package io.synod.testkit.simulator.replay;

import io.synod.api.Internal;
