/**
 * Weak leader election: Ω and its variations. An election may be wrong for a while; the safety of
 * the log never depends on it.
 *
 * <p>May use {@code model} and {@code message}. Never another layer.
 */
@Internal(except = {ForwardingElection.class, LeaderSupport.class, WeakLeaderElection.class})
package io.synod.api.election;

import io.synod.api.Internal;
