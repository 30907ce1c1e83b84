package io.synod.api.memory;

import io.synod.api.abd.AtomicRegisters;

/**
 * Atomic registers with names.
 *
 * @deprecated Use {@link AtomicRegisters}.
 */
@Deprecated
public interface SharedMemory extends AtomicRegisters {
  /** The longest name of a register, in characters. */
  int LONGEST_NAME = MAX_NAME_LENGTH;
}
