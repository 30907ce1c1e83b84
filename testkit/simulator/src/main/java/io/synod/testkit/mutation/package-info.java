/**
 * Mutants: nodes that break one rule on purpose. The default oracles must find each of them, which
 * shows that the oracles can fail. Production code has no switch for this. A mutant is a decorator
 * around an interface from which the simulator composes nodes.
 */
@Internal(except = Mutant.class)
package io.synod.testkit.mutation;

import io.synod.api.Internal;
