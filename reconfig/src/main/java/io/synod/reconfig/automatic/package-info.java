/**
 * Changes that the leader makes by itself: a failed member loses its vote, and gets it back.
 *
 * <p>May use the API and {@code change}. Never a source of configurations.
 */
@Internal
package io.synod.reconfig.automatic;

import io.synod.api.Internal;
