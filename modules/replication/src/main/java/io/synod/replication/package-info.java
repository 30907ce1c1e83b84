/**
 * The replicated state machine over total order broadcast: sessions, exactly-once commands, reads
 * and snapshots.
 */
@Internal
package io.synod.replication;

import io.synod.api.Internal;
