package io.synod.host;

import io.synod.api.message.HostMessage;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.Wire;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.peers.timing.TimerKind;
import java.io.DataInputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tells the master of each start of this host, and of its later marks. Replicas of Vertical Paxos
 * wait for the first answer, because only the master can tell them that their store is an old copy.
 */
final class Registration {
  private final HostContext context;
  private final HostRecords records;
  private final Calls calls;
  private final Runnable onConfirmed;
  private final Supplier<Optional<String>> ownFailure;
  private final Set<Runnable> waiting = new LinkedHashSet<>();
  /** A version of the directory that has this start. */
  private OptionalLong confirmed = OptionalLong.empty();
  private String lastFailure = "the placement service has not answered yet";
  private boolean hasVoted;

  /** {@code ownFailure} says why the master's replica at this host has stopped, if it has. */
  Registration(HostContext context, HostRecords records, Calls calls, Runnable onConfirmed,
      Supplier<Optional<String>> ownFailure) {
    this.ownFailure = ownFailure;
    this.context = context;
    this.records = records;
    this.calls = calls;
    this.onConfirmed = onConfirmed;
  }

  /** The mark rises only when the master has answered, so restarts cannot make a copy look new. */
  void start() {
    HostRecords.Mark last = records.mark();
    HostRecords.Mark mark = last.token() != 0 ? last
        : new HostRecords.Mark(last.number(), context.random().nextLong() | 1);
    records.mark(
        mark, () -> calls.repeat(then -> register(mark, then), () -> true, this::onAnswer));
  }

  private void register(HostRecords.Mark mark, Consumer<HostMessage.Answer> then) {
    Order order = new Order.Register(context.profile(), mark.number(), mark.token(),
        records.entries().version(), List.copyOf(context.founders().keySet()));
    calls.master(HostMessage.Call.Kind.COMMAND, order, given -> {
      HostMessage.Answer answer = Calls.decoded(given, DataInputStream::readLong)
          .filter(version -> version == Order.Register.CATCH_UP).isEmpty() ? given
          : Calls.answer(0, HostMessage.Answer.Status.UNKNOWN, "it is still reading the metadata");
      lastFailure =
          answer.status() == HostMessage.Answer.Status.UNKNOWN ? Calls.reason(answer) : lastFailure;
      then.accept(answer);
    });
  }

  /**
   * Why this host must stop, if it was removed. The master registers no host that does not know its
   * own last entry, so a host finds this out before it can join, whatever release the master runs.
   */
  Optional<String> removal() {
    return !records.entries().isRemoved(context.self(), context.profile().store())
        ? Optional.empty() : Optional.of(context.self() + " was removed from its cluster. To add it"
            + " again, start it with an empty directory");
  }

  private void onAnswer(HostMessage.Answer answer) {
    if (answer.status() == HostMessage.Answer.Status.REFUSED) {
      throw new HostStoppedException("the placement service refuses it: "
          + Calls.reason(answer), null);
    }
    records.mark(new HostRecords.Mark(records.mark().number() + 1, 0), () -> {
      confirmed = OptionalLong.of(Wire.number(answer.bytes()));
      Schedule.MARK_HOST.next(context.timers(), this::raise);
      onConfirmed.run();
      List<Runnable> due = List.copyOf(waiting);
      waiting.clear();
      due.forEach(Runnable::run);
    });
  }

  /** Runs {@code then} once: when the master has confirmed this start, or has had time to. */
  void afterConfirmation(Runnable then) {
    waiting.add(then);
    TimerKind.DEADLINE.after(context.timers(), Durations.PATIENCE, () -> {
      if (waiting.remove(then)) {
        then.run();
      }
    });
  }

  boolean isConfirmed() {
    return confirmed.isPresent();
  }

  /** Whether this host knows at least the directory of its start. */
  boolean isCurrent() {
    return confirmed.isPresent() && confirmed.getAsLong() <= records.entries().version();
  }

  /** A replica of Vertical Paxos has sent a promise or a vote, or has decided. */
  void voted() {
    hasVoted = true;
  }

  private void raise() {
    if (!hasVoted) {
      Schedule.MARK_HOST.next(context.timers(), this::raise);
      return;
    }
    hasVoted = false;
    long next = records.mark().number() + 1;
    records.mark(new HostRecords.Mark(next, 0), () -> calls.master(HostMessage.Call.Kind.COMMAND,
        new Order.Mark(context.profile().store(), next), answer -> {
          hasVoted |= answer.status() != HostMessage.Answer.Status.DONE;
          Schedule.MARK_HOST.next(context.timers(), this::raise);
        }));
  }

  Optional<String> problem() {
    if (!isCurrent()) {
      return ownFailure.get().or(() -> Optional.of(context.self()
          + " has not joined the placement service since its start,"
          + " because no quorum of that service answers (last try: " + lastFailure + ")."
          + " Start most of its hosts with their own directories; a new cluster"
          + " needs all of " + context.founders().keySet() + ". If those directories are lost or"
          + " were emptied, see 'Lost placement service' in docs/host-repair.md"));
    }
    return records.entries().host(context.self()).map(HostEntry::profile)
        .filter(context.profile()::equals).isPresent() ? Optional.empty()
        : Optional.of("another process has started under the name " + context.self()
            + ". Stop that one, and start this host again");
  }
}
