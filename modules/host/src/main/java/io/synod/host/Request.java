package io.synod.host;

/** What an application has asked of a host. Exactly one method is called, on the host's loop. */
public interface Request<T> {
  void done(T result);

  /** An IllegalArgumentException if nothing has changed, otherwise an IllegalStateException. */
  void failed(RuntimeException why);
}
