/**
 * The properties that must hold in every run. Oracles observe a run from outside: the messages that
 * nodes send, the records that they write, their deliveries, and the answers to clients. They are
 * incremental: each event causes only the checks that it affects.
 *
 * <p>This package has what oracles observe and report, and {@code Oracles}, which lists them all.
 * <ul>
 * <li>{@code ballot}, {@code era}, {@code layer} and {@code machine} have the properties, one per
 *     file.
 * <li>{@code history} has the ghost state that several oracles share.
 * </ul>
 *
 * <p>May use its sub-packages, the API, and the state of {@code reconfig.master}. Never the
 * simulator.
 */
@Internal(except = {
    Aspect.class, Command.class, LayerEvent.class, NodeRun.class, Observer.class,
    ReplicaState.class, Violation.class
})
package io.synod.testkit.oracle;

import io.synod.api.Internal;
