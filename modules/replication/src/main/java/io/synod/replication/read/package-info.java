/** Reads that need no log entry. */
@Internal
package io.synod.replication.read;

import io.synod.api.Internal;
