/** The invariants of changes of members, one per file. */
@Internal
package io.synod.testkit.oracle.era;

import io.synod.api.Internal;
