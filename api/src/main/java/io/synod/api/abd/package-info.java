/**
 * Atomic registers without consensus: the interface for applications, and the tags that order the
 * values.
 *
 * <p>May use {@code model}, and {@code memory} to stay compatible with its names.
 */
@Internal(except = {
    AbdNode.class, AbdStatistics.class, AtomicRegisters.class, NotTheWriterException.class,
    Tag.class
})
package io.synod.api.abd;

import io.synod.api.Internal;
