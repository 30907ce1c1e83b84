/** The properties of the replicated state machine as its callers see it, one per file. */
@Internal
package io.synod.testkit.oracle.machine;

import io.synod.api.Internal;
