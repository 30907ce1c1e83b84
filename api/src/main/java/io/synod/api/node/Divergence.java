package io.synod.api.node;

import io.synod.api.MayGrow;

/**
 * Whether a replica knows that the state machine has not behaved alike at all replicas. The warning
 * of its status has the details. Each constant is worse than those before it.
 *
 * <p>Later releases may add kinds.
 */
@MayGrow
public enum Divergence {
  /** No difference was found. */
  NONE,
  /** A command had another result, rejection or event at a peer. */
  RESULTS,
  /** The states of some replicas differ. */
  STATES,
  /**
   * A majority of the replicas has one state, and this one has another. Either may be right. This
   * one serves and votes, but gives its snapshot to a peer only for {@link Node#rebuildFrom}. A
   * program saves it with {@link Node#forceBackup}.
   */
  OWN_STATE
}
