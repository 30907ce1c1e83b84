package io.synod.host;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The heap for the states of a host's replicas, by their numbers. The process keeps the accounts,
 * because only it knows the heap, and who else uses that. Called on the loop of the host.
 */
public interface StateRoom {
  /** Has room for all states, and weighs none. */
  StateRoom UNLIMITED = new StateRoom() {};

  /** A state up to this size is a part of its replica, whose number has a limit of its own. */
  long SMALL_BYTES = 64 << 10;

  /** An earlier run of the host has unloaded that replica. */
  default void stored(long number, OptionalLong bytes) {}

  /** Whether that replica may start now. If so, its state counts until it has stopped. */
  default boolean reserve(long number) {
    return true;
  }

  /** The heap that its state needs while it is loaded; 0 for a new replica. */
  default long bytesOf(long number) {
    return 0;
  }

  /** So many bytes of states should be unloaded now; not positive if none. */
  default long excess() {
    return 0;
  }

  /** Present if the states, loaded or not, would not fit into the heap together. */
  default Optional<String> warning() {
    return Optional.empty();
  }
}
