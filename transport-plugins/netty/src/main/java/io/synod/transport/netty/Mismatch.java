package io.synod.transport.netty;

import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import java.util.Optional;

/**
 * The reasons why two ends cannot connect because their transports, TLS or clusters differ. The
 * listening side sends them as refusals, which earlier releases show, too.
 */
final class Mismatch {

  static final String TLS_FAILED = "TLS failed: ";

  private static final String PAGE = " (docs/swaps.md)";
  private static final String CHANGE_TLS =
      "; a cluster changes to or from TLS with synod.security = mixed" + PAGE;

  static final String ONLY_TLS =
      "the node that listens requires TLS, but the caller has no synod.keys" + CHANGE_TLS;
  static final String NO_TLS =
      "the caller uses TLS, but the node that listens has no synod.keys" + CHANGE_TLS;

  private Mismatch() {}

  /** The refusal of a peer by a node that uses TCP for its clients only. */
  static String transports(NodeId listener, String transport, String caller) {
    return listener + " listens with the transport " + transport + ", but " + caller
        + " calls with netty. Give all nodes the same synod.transport; during a change with"
        + " synod.transport.second this is expected" + PAGE;
  }

  static String clusters(NodeId listener, ClusterId its, String caller, ClusterId callers) {
    return listener + " belongs to another cluster with the same name (its cluster id is " + its
        + ", that of " + caller + " is " + callers + "). Start the wrong one with its own data"
        + " directory, or see 'Directory of another cluster' in docs/repair.md";
  }

  /** Why the listener will not take the caller's messages, even if it accepts the connection. */
  static Optional<String> of(
      NodeId listener, Handshake.Answer answer, NodeId caller, ClusterId callers) {
    if (answer.clusterId().isEmpty() && callers.isKnown() && answer.refusal().isEmpty()) {
      return Optional.of(listener + " runs a release that cannot read log format 4, which this"
          + " cluster uses: upgrade it");
    }
    return answer.clusterId().filter(callers::contradicts)
        .map(its -> clusters(listener, its, caller.name(), callers));
  }

  /** Whether a connection has ended for such a reason, and not because of the network. */
  static boolean explains(String reason) {
    return reason.endsWith(PAGE) || reason.startsWith(TLS_FAILED);
  }
}
