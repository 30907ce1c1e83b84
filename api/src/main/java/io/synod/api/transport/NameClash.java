package io.synod.api.transport;

import io.synod.api.message.KnownError;
import io.synod.api.model.NodeId;

/**
 * Two processes call under one name. A transport reports that in {@link Transport#nameClash}. Any
 * thread may call the methods, which do not block. The wording of the texts may change.
 */
public enum NameClash {
  /** The peer refuses this process. */
  OWN_NAME(KnownError.NAME_IN_USE.words(), ", and refuses this one. Give this one its"
      + " own synod.node and an empty directory, or stop the other and start this one again"),
  /** This process refuses a second one with the name of its peer. */
  PEERS_NAME(" refuses a second process that calls under the name ",
      ". Stop that process, or give it its own synod.node and an empty directory");

  private final String fact;
  private final String remedy;

  NameClash(String fact, String remedy) {
    this.fact = fact;
    this.remedy = remedy;
  }

  /** For the operator; {@code listener} refuses a caller with that name. */
  public String text(NodeId listener, String name) {
    return listener + fact + name + remedy + " (see 'One name twice' in docs/repair.md)";
  }

  /** The same as that node sees it, if the transport reports this for that peer. */
  public String seenBy(NodeId self, NodeId peer) {
    return this == OWN_NAME ? text(peer, self.name()) : text(self, peer.name());
  }

  /** Whether that refusal of a handshake, or that status, has the {@link #text}. */
  public boolean isIn(String text) {
    return text.contains(fact);
  }
}
