/** The entries of the log: their format, their checks and digests, and their way to the leader. */
@Internal
package io.synod.replication.log;

import io.synod.api.Internal;
