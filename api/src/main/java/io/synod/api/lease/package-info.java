/**
 * Leases of named resources, for applications: a part of a replicated state machine, not of the
 * protocol.
 *
 * <p>May use the JDK, and no other package below {@code api}.
 */
@Internal(except = {LeaseTable.class}, exceptDeprecated = {"NamedLeases"})
package io.synod.api.lease;

import io.synod.api.Internal;
