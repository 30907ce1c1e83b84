/**
 * Synod replicates a state machine on several nodes. Implement
 * {@link io.synod.api.replication.StateMachine}, and start a node with
 * {@link io.synod.runtime.Synod#node()}.
 *
 * <p>May use nothing: this package has no types.
 */
package io.synod;
