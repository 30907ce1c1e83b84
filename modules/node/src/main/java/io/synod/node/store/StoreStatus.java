package io.synod.node.store;

import io.synod.node.store.CheckResult.Objection;
import java.util.Optional;

/**
 * May this store vote? Not while it could lack promises, votes or decisions that were made under
 * its id: two values could then be chosen in one instance. {@link #of} is the whole rule.
 */
public sealed interface StoreStatus {
  StoreStatus VOTING = new Voting();

  /** The acceptor answers and the node may lead, as far as its role in the configuration allows. */
  record Voting() implements StoreStatus {}

  /** It has no vote and does not lead. The acceptor gets requests, because a 1c may name it. */
  record Learning(Objection why) implements StoreStatus {}

  /** The acceptor gets no requests, and the node does not lead, whatever it is otherwise. */
  record Barred(Objection why, StoreStatus otherwise) implements StoreStatus {}

  /**
   * Combines the checks. An era can give a vote to a new store, but overrides no other check.
   *
   * @param named whether an era has named this very store
   * @param newStore whether it is the first store of an initial member ({@link NewStoreCheck})
   * @param restart whether it is no old copy ({@link RestartCheck})
   * @param log whether its log agrees with the others, or with a quorum ({@link LogComparison})
   * @param cluster whether it has founded no second cluster ({@link Strangers})
   */
  static StoreStatus of(boolean named, CheckResult newStore, CheckResult restart, CheckResult log,
      CheckResult cluster) {
    StoreStatus status =
        !named && newStore instanceof Objection why ? new Learning(why) : VOTING;
    if (cluster instanceof Objection why) {
      return new Barred(why, status);
    } else if (log instanceof Objection why) {
      return new Barred(why, status);
    } else if (restart instanceof Objection why) {
      return new Barred(why, status);
    }
    return status;
  }

  /** Why the store has no vote of its own; empty if it has one, even while it is barred. */
  default Optional<Objection> withoutVote() {
    StoreStatus unbarred = this instanceof Barred barred ? barred.otherwise() : this;
    return unbarred instanceof Learning learning ? Optional.of(learning.why()) : Optional.empty();
  }
}
