/** The invariants of ballots and acceptors, one per file. */
@Internal
package io.synod.testkit.oracle.ballot;

import io.synod.api.Internal;
