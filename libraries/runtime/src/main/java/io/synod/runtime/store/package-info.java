/**
 * Opens, checks, copies and converts the store of a node. It reads and writes through the
 * interfaces of storage plugins, and so works with all of them.
 *
 * <p>May use {@code codec}, {@code security}, and {@code storage.file} for directories. Never
 * another package of the runtime.
 */
@Internal
package io.synod.runtime.store;

import io.synod.api.Internal;
