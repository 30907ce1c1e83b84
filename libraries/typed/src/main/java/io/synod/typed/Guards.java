package io.synod.typed;

import io.synod.api.node.OpenWork;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.typed.cache.LeaseTimer;
import io.synod.typed.cache.Leases;
import io.synod.typed.codec.ReplicatedState;
import io.synod.typed.commit.LockKeeper;
import io.synod.typed.commit.Transactions;
import java.util.List;
import java.util.Optional;

/** The {@linkplain Guard guards} that a state has in one version. For one thread. */
final class Guards {
  private final List<Guard> all;
  private final Optional<LeaseTimer> leases;
  private final Optional<LockKeeper> locks;

  /** A guard of a later version has no say yet, because other replicas may lack it. */
  Guards(Types<?> types, ReplicatedState now) {
    if (now.state() instanceof Leases.In state) {
      requireField(types, state, state.leases());
    }
    if (now.state() instanceof Transactions.In state) {
      requireField(types, state, state.transactions());
    }
    all = types.use(codec -> codec.fieldValues(now.state(), now.version()))
        .filter(Guard.class::isInstance).map(Guard.class::cast).toList();
    leases = all.stream().filter(Leases.class::isInstance).map(Leases.class::cast).findFirst()
        .map(LeaseTimer::new);
    locks = now.state() instanceof Transactions.In state
        && all.stream().anyMatch(Transactions.class::isInstance)
        ? Optional.of(new LockKeeper(state)) : Optional.empty();
  }

  /** Elsewhere it would give out leases or locks, and protect nothing. */
  private static void requireField(Types<?> types, Object state, Object guard) {
    if (types.use(codec -> codec.fieldValues(state, Integer.MAX_VALUE))
        .noneMatch(field -> field == guard)) {
      throw new IllegalArgumentException("the " + guard.getClass().getSimpleName()
          + " must be a field of " + state.getClass().getSimpleName() + " itself");
    }
  }

  /** Throws a {@link CommandRejectedException} if a guard holds the command back. */
  void check(Command<?, ?> command, StateMachine.Context log) {
    if (all.isEmpty()) {
      return;
    }
    leases.ifPresent(timer -> timer.before(command, log));
    for (Guard guard : all) {
      if (guard instanceof Leases) {
        leases.ifPresent(timer -> timer.check(command, log));
      } else if (guard instanceof Transactions) {
        locks.ifPresent(keeper -> keeper.check(command, log));
      } else {
        guard.check(command, log.tokenFloor());
      }
    }
    locks.ifPresent(keeper -> keeper.passed(command, log));
  }

  /** Why the query has to wait; empty if it may be answered. */
  Optional<String> obstacle(Query<?, ?> query, StateMachine.Context log) {
    try {
      all.forEach(guard -> guard.check(query));
      locks.ifPresent(keeper -> keeper.passed(query, log));
      return Optional.empty();
    } catch (CommandRejectedException e) {
      locks.ifPresent(keeper -> keeper.heldBack(query, log));
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Whether a new version would change the rules of something that has been checked already. */
  boolean holdBackVersion() {
    return locks.filter(LockKeeper::hasPartWithoutVersion).isPresent();
  }

  /** Followers count the time, too, so that a new leader need not begin again. */
  Optional<Note> dueNote(long number, StateMachine.Cluster cluster) {
    return leases.flatMap(timer -> timer.due(number, cluster.nanos()))
        .filter(upTo -> cluster.leads()).<Note>map(Note.LeasesEnded::new)
        .or(() -> locks.flatMap(keeper -> keeper.due(cluster.leads(), Note.Waiting::new)));
  }

  void apply(Note.Waiting note) {
    locks.ifPresent(keeper -> keeper.apply(note.timeMillis(), note.waiters()));
  }

  void apply(Note.LeasesEnded note) {
    leases.ifPresent(timer -> timer.end(note.upTo()));
  }

  OpenWork openWork(long nowMillis) {
    Optional<Transactions.Summary> summary = locks.map(keeper -> keeper.summary(nowMillis));
    return new OpenWork(summary.map(Transactions.Summary::open).orElse(0L),
        summary.map(known -> known.oldest().toMillis()).orElse(0L),
        leases.map(LeaseTimer::count).orElse(0), 0, 0);
  }
}
