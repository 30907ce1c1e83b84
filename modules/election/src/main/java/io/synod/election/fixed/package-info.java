/** A leader that the configuration names, without an election. */
@Internal
package io.synod.election.fixed;

import io.synod.api.Internal;
