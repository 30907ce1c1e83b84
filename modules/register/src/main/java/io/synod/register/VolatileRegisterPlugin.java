package io.synod.register;

/**
 * The option {@code volatile} (figure 5, crash-stop): an acceptor that has crashed never answers
 * again.
 */
public final class VolatileRegisterPlugin extends AbstractRegisterPlugin {
  /** Called by the service loader. */
  public VolatileRegisterPlugin() {
    super(AcceptorKind.VOLATILE);
  }

  @Override
  public String name() {
    return "volatile";
  }

  @Override
  public String description() {
    return "crash-stop: votes are in memory only; a restarted node only learns (figure 5)";
  }
}
