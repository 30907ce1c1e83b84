/**
 * The invariants of ballots and acceptors, one per file.
 *
 * <p>May use {@code oracle}, {@code history} and the API. Never the algorithms that it checks, or
 * other properties.
 */
@Internal
package io.synod.testkit.oracle.ballot;

import io.synod.api.Internal;
