/**
 * The properties of the replicated state machine as its callers see it, one per file.
 *
 * <p>May use {@code oracle}, {@code history} and the API. Never the replica that it checks, or
 * other properties.
 */
@Internal
package io.synod.testkit.oracle.machine;

import io.synod.api.Internal;
