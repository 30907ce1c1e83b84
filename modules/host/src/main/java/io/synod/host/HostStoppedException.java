package io.synod.host;

/** The host must not go on. The message has the reason and the next step. */
public final class HostStoppedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  HostStoppedException(String message, Throwable cause) {
    super(message, cause);
  }
}
