/**
 * Synod replicates a state machine on several nodes. Implement
 * {@link io.synod.api.replication.StateMachine}, and start a node with
 * {@link io.synod.runtime.Synod#node()}.
 */
package io.synod;
