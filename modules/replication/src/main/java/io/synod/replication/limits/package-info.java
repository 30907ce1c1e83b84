/** The limits and time-outs that all parts of a replica obey. */
@Internal
package io.synod.replication.limits;

import io.synod.api.Internal;
