package io.synod.typed.commit;

import io.synod.api.format.Feature;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.OlderReleaseException;
import io.synod.api.replication.StateMachine;
import io.synod.typed.Context;
import io.synod.typed.Executed;
import io.synod.typed.Execution;
import io.synod.typed.Extension;
import io.synod.typed.FreesSpace;
import io.synod.typed.Keys;
import io.synod.typed.Warnings;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Asks a group for its vote. A rejection of this command is no vote.
 *
 * @param more the parts for this group after the first one
 * @param local see {@link Ledger.Entry#local}
 */
record Prepare(TransactionId id, String group, Part<?, ?> part, @Extension List<Part<?, ?>> more,
    @Extension boolean local) implements Executed<Transactions.In, Vote> {
  Prepare(TransactionId id, String group, Part<?, ?> part) {
    this(id, group, part, List.of(), false);
  }

  private List<Part<?, ?>> parts() {
    return Stream.concat(Stream.of(part), more.stream()).toList();
  }

  @Override
  public List<String> keys() {
    return more.isEmpty() ? part.keys()
        : parts().stream().flatMap(one -> one.keys().stream()).distinct().toList();
  }

  @Override
  public boolean passesFullDisk() {
    return parts().stream().allMatch(FreesSpace.class::isInstance);
  }

  @Override
  public boolean prepares() {
    return true;
  }

  @Override
  public Vote execute(Transactions.In state, Execution execution) {
    if (!id.groups().contains(group)) {
      throw new CommandRejectedException("the group is none of " + id.groups());
    } else if (Ledger.of(state).isRetired()) {
      throw new CommandRejectedException("the group is being deleted");
    }
    return Ledger.of(state).phase(id, group, execution.context())
        .map(phase -> Vote.of(phase, phase == Phase.ABORTED ? Reasons.TOO_LATE : ""))
        .orElseGet(() -> vote(state, execution));
  }

  private Vote vote(Transactions.In state, Execution execution) {
    Context context = execution.context();
    StateMachine.Context log = execution.log();
    Ledger ledger = Ledger.of(state);
    ledger.obstacle(id, context).ifPresent(why -> {
      throw new CommandRejectedException(why);
    });
    if (id.groups().size() > 1 && !BackupHold.allowsStep(ledger, log)) {
      throw new CommandRejectedException(Reasons.BACKUP);
    }
    try {
      ledger.requireUnlocked(this, log); // the LockQueue has decided that it does not wait
      Vote yes = more.isEmpty() ? prepareOne(state, execution) : prepareAll(state, execution);
      ledger.lock(id, new Ledger.Held(part, new ArrayList<>(Keys.of(this, log)),
          context.timeMillis(), Ledger.isExtended(log) ? context.version() : 0, more), log);
      ledger.vote(id, group, Phase.PREPARED, local);
      return yes;
    } catch (CommandRejectedException e) {
      ledger.vote(id, group, Phase.ABORTED, false);
      return Vote.of(Phase.ABORTED, String.valueOf(e.getMessage()));
    }
  }

  private Vote prepareOne(Object state, Execution execution) {
    Object value = forAnyState(part).prepare(state, execution.context());
    return Execution.needsDeclaredType(value) && Ledger.isExtended(execution.log())
        ? Vote.yes(List.of(execution.encodeResult(part, value)))
        : new Vote(Phase.PREPARED, Optional.ofNullable(value), "", List.of());
  }

  /** Parts that share a key may each fit alone, but not together. So each sees those before it. */
  private Vote prepareAll(Object state, Execution execution) {
    if (!shareKeys()) {
      return prepareEach(parts(), state, false, execution);
    } else if (!Feature.ISOLATED_TRIALS.isIn(execution.log().logFormat())) {
      return prepareEach(parts(), execution.copyOfState(), true, execution);
    }
    try {
      return prepareEach(
          ((Prepare) execution.copyOf(this)).parts(), execution.copyOfState(), true, execution);
    } catch (CommandRejectedException | OlderReleaseException | UncheckedIOException e) {
      throw e; // the last two may concern this replica alone
    } catch (RuntimeException e) {
      // An exception can differ between JVMs and releases, so only the log gets it.
      Warnings.log("the transaction " + id.unique() + " aborts, because its parts fail: " + e);
      throw new CommandRejectedException(
          "its parts fail together; the log of a replica has more");
    }
  }

  private Vote prepareEach(
      List<Part<?, ?>> parts, Object seen, boolean dependent, Execution execution) {
    List<byte[]> results = new ArrayList<>();
    for (Part<?, ?> one : parts) {
      Context context = execution.context();
      results.add(execution.encodeResult(one, forAnyState(one).prepare(seen, context)));
      if (results.size() <= more.size()) {
        if (dependent) {
          execution.tryOut(() -> forAnyState(one).commit(seen, context));
        }
        execution.countAnotherCommand();
      }
    }
    return Vote.yes(results);
  }

  private boolean shareKeys() {
    SortedMap<String, String> earlier = new TreeMap<>();
    for (Part<?, ?> one : parts()) {
      List<String> keys = Keys.of(one);
      if (keys.stream().anyMatch(key -> Keys.firstOverlapping(earlier, key).isPresent())) {
        return true;
      }
      keys.forEach(key -> earlier.put(key, key));
    }
    return false;
  }

  @SuppressWarnings("unchecked") // the codec has checked that each command is for this state
  static Part<Object, ?> forAnyState(Part<?, ?> part) {
    return (Part<Object, ?>) part;
  }
}
