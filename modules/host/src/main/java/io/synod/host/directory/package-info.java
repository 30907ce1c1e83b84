/**
 * The state machine of the master: which hosts and groups exist, and where the copies belong.
 *
 * <p>May use {@code reconfig}, and no other part of the host.
 */
@Internal
package io.synod.host.directory;

import io.synod.api.Internal;
