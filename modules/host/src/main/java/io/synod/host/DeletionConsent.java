package io.synod.host;

import io.synod.api.effect.Clock;
import io.synod.api.host.GroupId;
import io.synod.api.message.HostMessage;
import io.synod.api.message.HostMessage.Answer;
import io.synod.api.model.NodeId;
import io.synod.api.replication.Outcome;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Wire;
import io.synod.host.replica.HostedReplica;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks one generation of a group whether it may be deleted. It agrees by applying the command of
 * {@code StateMachine.beforeDeletion}, or by having none. Its copies are asked in turn.
 */
final class DeletionConsent {
  /** Enough for a new leader, and leaves half of the request's time to the master. */
  private static final long TIMEOUT_NANOS = Administration.TIMEOUT_NANOS / 2;
  private static final String FORCE = "The option force (--force) deletes it without asking";

  private final GroupId id;
  private final Entries entries;
  private final Calls calls;
  private final Supplier<Set<NodeId>> live;
  private int tries;

  DeletionConsent(GroupId id, Entries entries, Calls calls, Supplier<Set<NodeId>> live) {
    this.id = id;
    this.entries = entries;
    this.calls = calls;
    this.live = live;
  }

  /** On the loop of the host that deletes. */
  void ask(Clock clock, Runnable agreed, Consumer<RuntimeException> failed) {
    long start = clock.nanos();
    calls.repeat(this::askNext, () -> clock.nanos() - start < TIMEOUT_NANOS, answer -> {
      String stays = "the group " + id.name() + " is not deleted";
      switch (answer.status()) {
        case DONE -> agreed.run();
        case REFUSED ->
            failed.accept(new IllegalArgumentException(stays + ": " + Calls.reason(answer)));
        default -> failed.accept(new IllegalStateException(stays + ", because it has not agreed in"
            + " time (" + Calls.reason(answer) + "). It may lack a quorum: start its hosts, and"
            + " try again. " + FORCE));
      }
    });
  }

  private void askNext(Consumer<Answer> then) {
    Optional<GroupEntry> group = entries.group(id.name()).filter(now -> now.id().equals(id));
    Set<NodeId> hosts = live.get();
    List<Copy> copies = group.stream().flatMap(entry -> entry.layout().all().stream())
        .filter(copy -> hosts.contains(copy.host())).toList();
    if (group.isEmpty()) {
      then.accept(Calls.answer(0, Answer.Status.DONE, "")); // another request has deleted it
    } else if (copies.isEmpty()) {
      then.accept(Calls.answer(0, Answer.Status.UNKNOWN, "no replica is up"));
    } else {
      // No other generation has a copy with this number.
      Copy copy = copies.get(tries++ % copies.size());
      calls.host(copy.host(), HostMessage.Call.Kind.CONSENT, Wire.number(copy.number()), then);
    }
  }

  /** On the loop of the replica that is asked. */
  static void answer(HostedReplica replica, long call, Consumer<Answer> reply) {
    replica.beforeDeletion(command -> command.ifPresentOrElse(
        bytes -> replica.machine().submit(bytes, outcome -> reply.accept(answer(call, outcome))),
        () -> reply.accept(Calls.answer(call, Answer.Status.DONE, ""))),
        why -> reply.accept(Calls.answer(call, Answer.Status.REFUSED, why + ". " + FORCE)),
        late -> reply.accept(Calls.answer(call, Answer.Status.UNKNOWN, late)));
  }

  private static Answer answer(long call, Outcome outcome) {
    if (outcome instanceof Outcome.Rejected rejected) {
      return switch (rejected.reason()) {
        case STATE_MACHINE -> Calls.answer(call, Answer.Status.REFUSED, rejected.detail());
        case TOO_LARGE, SKIPPED -> Calls.answer(call, Answer.Status.REFUSED,
            "the command of beforeDeletion() has failed: " + rejected.detail() + ". " + FORCE);
        case OVERLOADED, UNAVAILABLE, CLOSED ->
            Calls.answer(call, Answer.Status.UNKNOWN, rejected.detail());
      };
    }
    return outcome instanceof Outcome.Indeterminate unknown
        ? Calls.answer(call, Answer.Status.UNKNOWN, unknown.detail())
        : Calls.answer(call, Answer.Status.DONE, "");
  }
}
