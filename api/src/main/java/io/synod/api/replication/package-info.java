/**
 * The replicated state machine: the interface that applications implement, and the results that
 * callers receive.
 *
 * <p>May use {@code model}, and the snapshots of {@code storage}. Never the layers below: a state
 * machine does not know how its commands were ordered.
 */
package io.synod.api.replication;
