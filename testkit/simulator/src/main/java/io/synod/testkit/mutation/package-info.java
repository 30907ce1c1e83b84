/**
 * Mutants: nodes that break one rule on purpose. The default oracles must find each of them, which
 * shows that the oracles can fail. Production code has no switch for this. A mutant is a decorator
 * around an interface from which the simulator composes nodes.
 *
 * <p>May use {@code decorator}, the simulator and the algorithms. Never the oracles: a mutant does
 * not know what finds it.
 */
@Internal(except = Mutant.class)
package io.synod.testkit.mutation;

import io.synod.api.Internal;
