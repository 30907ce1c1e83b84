package io.synod.serving.gateway;

import io.synod.api.replication.Outcome;

/**
 * Measures one command at a time, which it knows by the identity of a request. It takes no other
 * until that one is answered or dropped. By default it measures nothing.
 */
public interface CommandSampler {
  CommandSampler OFF = new CommandSampler() {};

  /** A command is submitted, on any thread. */
  default void submitted(Object request) {}

  /** The loop takes a command. Returns whether it is the measured one. */
  default boolean started(Object request) {
    return false;
  }

  /** The command gets no outcome, or none that shows its way. Any thread. */
  default void dropped(Object request) {}

  /** The loop has the outcome of a command. */
  default void answered(Object request, Outcome outcome) {}
}
