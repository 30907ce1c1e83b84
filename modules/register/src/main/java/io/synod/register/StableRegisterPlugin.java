package io.synod.register;

/**
 * The option {@code stable} (figure 12): promises and votes are on disk before the acceptor
 * answers.
 */
public final class StableRegisterPlugin extends AbstractRegisterPlugin {
  /** Called by the service loader. */
  public StableRegisterPlugin() {
    super(AcceptorKind.STABLE);
  }

  @Override
  public String name() {
    return "stable";
  }

  @Override
  public String description() {
    return "crash-recovery: promises and votes are fsynced before the answer (figure 12)";
  }
}
