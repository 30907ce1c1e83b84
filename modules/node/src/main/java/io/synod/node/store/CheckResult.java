package io.synod.node.store;

import io.synod.api.model.NodeId;
import java.util.Collections;
import java.util.Set;

/** What one check of the store has found so far. {@link StoreStatus#of} combines the results. */
public sealed interface CheckResult {
  CheckResult PASSED = new Passed();

  /** This check has nothing against a vote. */
  record Passed() implements CheckResult {}

  /** The check has not passed. */
  sealed interface Objection extends CheckResult {
    Reason reason();

    /** Those that it waits for. */
    default Set<NodeId> peers() {
      return Collections.emptySortedSet();
    }
  }

  /** It may still pass. {@code peers} is empty if it waits for something else. */
  record Waiting(Reason reason, Set<NodeId> peers) implements Objection {}

  /** It will not pass while this process runs. */
  record Refused(Reason reason) implements Objection {}

  /** Why a check has not passed. */
  enum Reason {
    /** The store is new, and the operator has forbidden it to found a cluster. */
    BOOTSTRAP_FORBIDDEN,
    /** The store is new, although other nodes than the initial acceptors have data. */
    CLUSTER_EXISTS,
    /** The store is new: it listens for an existing cluster, and meets the initial members. */
    FOUNDING,
    /** Enough peers have met the new store first, but the record of that is not durable yet. */
    NOT_ON_DISK,
    /** It is not the first store of an initial member, or has forgotten its votes in a restart. */
    NOT_FIRST_STORE,
    /** Peers must still confirm that it is no old copy. */
    RESTARTED,
    /** A peer has seen a later state of it. The node stops. */
    OLD_COPY,
    /** The logs of some peers differ, and no quorum has the same log. */
    LOGS_DIFFER,
    /** The node is a cluster by itself, but another cluster calls it as a member. */
    SECOND_CLUSTER
  }
}
