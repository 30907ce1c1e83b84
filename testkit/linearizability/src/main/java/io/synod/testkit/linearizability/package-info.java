/**
 * Checks recorded histories of clients for linearizability. Record an {@code Operation} for each
 * call, pass them to {@code LinearizabilityChecker}, and print the verdict.
 *
 * <p>May use Jackson, and nothing of Synod.
 */
@Internal(except = {
    HistoryFile.class, LinearizabilityChecker.class, Model.class, Operation.class, Verdict.class
})
package io.synod.testkit.linearizability;

import io.synod.api.Internal;
