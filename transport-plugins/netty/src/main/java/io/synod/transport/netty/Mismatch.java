package io.synod.transport.netty;

import io.synod.api.message.KnownError;
import io.synod.api.model.NodeId;

/**
 * The reasons why two ends cannot connect because their transports, TLS or clusters differ. The
 * listening side sends them as refusals, which earlier releases show, too.
 */
final class Mismatch {

  static final String TLS_FAILED = KnownError.TLS_FAILED.words();

  private static final String PAGE = KnownError.OTHER_TRANSPORT.words();
  private static final String CHANGE_TLS =
      "; a cluster changes to or from TLS with synod.security = mixed" + PAGE;

  static final String ONLY_TLS = KnownError.TLS_REQUIRED.words() + " synod.keys" + CHANGE_TLS;
  static final String NO_TLS = KnownError.TLS_UNKNOWN.words() + " synod.keys" + CHANGE_TLS;

  private Mismatch() {}

  /** The refusal of a peer by a node that uses TCP for its clients only. */
  static String transports(NodeId listener, String transport, String caller) {
    return listener + " listens with the transport " + transport + ", but " + caller
        + " calls with netty. Give all nodes the same synod.transport; during a change with"
        + " synod.transport.second this is expected" + PAGE;
  }

  /** Whether a connection has ended for such a reason, and not because of the network. */
  static boolean explains(KnownError error) {
    return switch (error) {
      case TLS_REQUIRED, TLS_UNKNOWN, TLS_FAILED, OTHER_TRANSPORT -> true;
      default -> false;
    };
  }
}
