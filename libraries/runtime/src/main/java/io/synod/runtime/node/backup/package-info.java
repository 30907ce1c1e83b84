/**
 * The format of backups, and the first store of a cluster that begins with existing data.
 *
 * <p>May use {@code io}, the runtime's {@code config}, {@code store} and {@code wiring}, the
 * algorithms, and from its parent {@code MasterKeyCheck}. Never the
 * classes that start a node.
 */
@Internal
package io.synod.runtime.node.backup;

import io.synod.api.Internal;
