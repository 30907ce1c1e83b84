/** Changes that the leader makes by itself: a failed member loses its vote, and gets it back. */
@Internal
package io.synod.reconfig.automatic;

import io.synod.api.Internal;
