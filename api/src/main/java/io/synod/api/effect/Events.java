package io.synod.api.effect;

/**
 * Receives rare events for the log.
 *
 * @deprecated Use {@link EventLog}.
 */
@Deprecated
public interface Events {
  /** Ignores everything. */
  Events NONE = line -> {};

  /** Logs one sentence; called on the loop thread, must not block. */
  void note(String line);
}
