package io.synod.typed.commit;

/** What one group says about a transaction. Stored, so the order never changes. */
enum Phase {
  /** It has voted yes, and holds the locks. */
  PREPARED,
  COMMITTED,
  /** It has voted no, or knows that another group never votes yes. */
  ABORTED,
  /** It has never voted and never will, or it has forgotten after all groups had finished. */
  EXPIRED
}
