package io.synod.testkit.simulator.world;

import io.synod.testkit.simulator.FaultKind;

/**
 * Ends a turn at the point where the node must crash. It has no stack trace, so it costs very
 * little.
 */
public final class CrashSignal extends Error {
  private static final long serialVersionUID = 1L;

  private final FaultKind kind;

  public CrashSignal(FaultKind kind) {
    super(null, null, false, false);
    this.kind = kind;
  }

  /** The kind of fault that planned the crash. */
  public FaultKind kind() {
    return kind;
  }
}
