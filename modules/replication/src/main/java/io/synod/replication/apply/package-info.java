/** Applies decided entries to the state machine, and keeps the rest of the replicated state. */
@Internal
package io.synod.replication.apply;

import io.synod.api.Internal;
