package io.synod.api.node;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Receives changes of a node; see {@link Node#addListener}. The node calls it on the executor for
 * callbacks, never on its loop, and never calls two methods of one listener at the same time.
 *
 * <p>A slow listener delays only itself. It may miss states that were soon replaced by others, but
 * it always receives the newest one.
 */
public interface NodeListener {
  /**
   * This node leads, and has applied everything that earlier leaders have decided. Another node may
   * take over before this one notices. So pass the token to the systems that you use, and let them
   * refuse a token that is lower than one they have seen.
   *
   * @param fencingToken higher than that of every earlier leader of the cluster, and of the
   *     cluster that it was restored from
   */
  default void leadershipGained(long fencingToken) {}

  /**
   * This node no longer leads, it has stopped, or this listener was removed. Called once for each
   * call of {@link #leadershipGained}, before the next one.
   *
   * <p>A leader that reaches no quorum calls this within {@code synod.replication.quorum-timeout}
   * (5 s), in a host plus {@code synod.host.timeout}, unless its process or its loop stands still.
   */
  default void leadershipLost() {}

  /**
   * That node leads now as far as this one knows; empty if it knows none, or has stopped. Called at
   * every replica, first with the current state. The leader hears its own name just before
   * {@link #leadershipGained}. This is a hint, for example to redirect clients: two nodes may name
   * different leaders for a moment. An auxiliary usually knows none.
   */
  default void leaderChanged(Optional<NodeId> leader) {}

  /** A configuration is active. Called first with the current one. */
  default void configurationChanged(Era era, Configuration configuration) {}

  /**
   * This node has applied everything that was acknowledged before it started. Called once, at once
   * if this is already so.
   */
  default void caughtUp() {}

  /**
   * Gives this listener a way to show in the node's status and log that its work has failed. Called
   * before the other methods, each time that it is added. A decorator must forward it.
   *
   * @param warning sets the warning of this listener, or ends it if empty. Any thread may call it,
   *     and it does not block. The warning also ends when the listener is removed
   */
  default void warnThrough(Consumer<Optional<String>> warning) {}
}
