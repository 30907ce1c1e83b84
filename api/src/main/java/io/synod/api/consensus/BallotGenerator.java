package io.synod.api.consensus;

import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.reconfig.ConfigurationSource;

/**
 * Chooses the ballots that a proposer uses. A ballot has one owner (PCon): no store may use a
 * ballot that an earlier store under the same id has used, even if no other node knows of it,
 * because messages of it may still arrive. An era names one store for each id. So the number of the
 * first era that names this store distinguishes its ballots from those of other stores:
 * <pre>
 * n = 1, 2, 3, …    the first stores of the initial members, which era 0 does not name
 * n = 1000 r        the same stores, once a ballot with n ≥ 999 was seen
 * n = 1000 r + c    a store that an era names; c is the number of that era, 1 to 999, then 1 again
 * </pre>
 */
final class BallotGenerator {
  private static final long ROUND = 1000;

  private final NodeId self;
  private final Incarnation store;
  private final ConfigurationSource configurations;
  private Ballot highest = Ballot.BOTTOM;

  BallotGenerator(NodeId self, Incarnation store, ConfigurationSource configurations) {
    this.self = self;
    this.store = store;
    this.configurations = configurations;
  }

  /** The highest ballot that was used here or seen. */
  Ballot highest() {
    return highest;
  }

  void seen(Ballot ballot) {
    highest = Ballot.max(highest, ballot);
  }

  /** A ballot of this proposer above all that were seen. */
  Ballot next() {
    long storeNumber = storeNumber();
    Ballot plain = highest.nextForLeader(self);
    return storeNumber == 0 && plain.n() < ROUND ? plain
        : new Ballot((highest.n() / ROUND + 1) * ROUND + storeNumber, self, 0);
  }

  /** Uses this ballot, which is now the highest one. */
  void begin(Ballot ballot) {
    Invariant.check(
        highest.before(ballot), "ballot %s is not above all seen, %s", ballot, highest);
    highest = ballot;
  }

  /** Identifies the store; 0 for the first store of an initial member. */
  private long storeNumber() {
    return configurations.eras().configurations().entrySet().stream()
        .filter(era -> era.getValue().member(self)
            .filter(member -> member.incarnation().equals(store)).isPresent())
        .mapToLong(era -> 1 + (era.getKey().number() - 1) % (ROUND - 1))
        .findFirst().orElse(0);
  }
}
