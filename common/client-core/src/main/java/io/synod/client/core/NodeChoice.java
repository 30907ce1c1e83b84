package io.synod.client.core;

import io.synod.api.model.Era;
import io.synod.api.transport.PeerAddress;
import java.util.List;
import java.util.Set;

/** Chooses the address that a core connects to. */
interface NodeChoice {
  PeerAddress current();

  /** Whether these are all members, or all addresses if no node has told the members. */
  boolean areAllIn(Set<PeerAddress> nodes);

  /** The present node works, so a new round begins. */
  void works();

  /** Chooses the next address; true if all have now failed in a row. */
  boolean next();

  /** A node has told the members of that era. */
  void learn(Era era, List<PeerAddress> members);
}
