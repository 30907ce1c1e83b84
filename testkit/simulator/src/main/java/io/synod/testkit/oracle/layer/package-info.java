/**
 * The properties of register, consensus, election, broadcast and atomic registers, one per file.
 *
 * <p>May use {@code oracle}, {@code history}, the API, and the state of {@code reconfig.master}.
 * Never the layers that it checks, or other properties.
 */
@Internal
package io.synod.testkit.oracle.layer;

import io.synod.api.Internal;
