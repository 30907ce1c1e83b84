/**
 * The replicated state machine: the interface that applications implement, and the results that
 * callers receive.
 *
 * <p>May use {@code model}, and the snapshots of {@code storage}. Never the layers below: a state
 * machine does not know how its commands were ordered.
 */
@Internal(except = {
    CommandRejectedException.class, DiskStateMachine.class, ForwardingStateMachine.class,
    Limits.class, LogicalState.class, OlderReleaseException.class, Outcome.class, ReadMode.class,
    ReadOutcome.class, ReplicatedStateMachine.class, StateComparison.class, StateMachine.class,
    UnskippableCommandException.class
})
package io.synod.api.replication;

import io.synod.api.Internal;
