/**
 * The invariants of changes of members, one per file.
 *
 * <p>May use {@code oracle}, {@code history}, the API and {@code reconfig}. Never other properties.
 */
@Internal
package io.synod.testkit.oracle.era;

import io.synod.api.Internal;
