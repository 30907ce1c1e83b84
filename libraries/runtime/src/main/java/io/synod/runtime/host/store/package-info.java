/**
 * The storage of a host: its directory, the journal that its replicas share, and their snapshots.
 * It adds threads, a lock and files to {@code host.journal}.
 *
 * <p>May use {@code config} and {@code store} of the runtime, {@code host.journal}, {@code
 * security}, and {@code storage.file} for directories.
 */
@Internal
package io.synod.runtime.host.store;

import io.synod.api.Internal;
