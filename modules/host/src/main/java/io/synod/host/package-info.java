/**
 * A host without threads, clocks or I/O: it runs the replicas that the master wants here, passes
 * their messages on, and watches the other hosts. Start with {@link io.synod.host.HostCore}.
 *
 * <p>May use {@code directory} and {@code replica}.
 */
@Internal
package io.synod.host;

import io.synod.api.Internal;
