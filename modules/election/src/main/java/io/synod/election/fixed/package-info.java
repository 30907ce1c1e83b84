/**
 * A leader that the configuration names, without an election.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.election.fixed;

import io.synod.api.Internal;
