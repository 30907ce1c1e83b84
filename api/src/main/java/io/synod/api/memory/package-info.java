/**
 * The deprecated names of the types in {@link io.synod.api.abd}.
 *
 * <p>May use {@code abd} and {@code model}. Nothing new belongs here.
 */
@Internal(exceptDeprecated = {"Counts", "MemoryNode", "NotTheWriterException", "SharedMemory"})
package io.synod.api.memory;

import io.synod.api.Internal;
