/**
 * The properties that must hold in every run, one per file. Oracles observe a run from outside: the
 * messages that nodes send, the records that they write, their deliveries, and the answers to
 * clients. They are incremental: each event causes only the checks that it affects. Ghost state
 * that several oracles share is in the {@code …History} classes;
 * {@link io.synod.testkit.oracle.Oracles} lists all oracles.
 */
@Internal(except = {
    Command.class, LayerEvent.class, NodeRun.class, Observer.class, ReplicaState.class,
    Violation.class
})
package io.synod.testkit.oracle;

import io.synod.api.Internal;
