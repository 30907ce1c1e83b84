package io.synod.typed.cache;

import io.synod.api.message.KnownError;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Commands of one client with the same keys, which are sent together until none is held back.
 *
 * <p>They keep their order: under a lease, once one is held back, so are those behind it.
 */
final class Batch {
  private static final Outcome HELD_BACK =
      new Outcome.Rejected(Outcome.Rejected.Reason.STATE_MACHINE, KnownError.LEASED.words());

  private final Link link;
  private final Holder holder;
  private final List<String> keys;
  private final Consumer<Optional<String>> ended;
  /** Of the lease that it asks for. */
  private final String id;
  private final Turn turn;
  private List<Waiting> waiting;

  /** An encoded command that has had no effect so far. */
  record Waiting(byte[] command, CompletableFuture<Outcome> caller) {}

  /** Either the outcome or the failure is null. */
  private record Reply(Waiting to, Outcome outcome, Throwable failure) {
    boolean isHeldBack() {
      return HELD_BACK.equals(outcome);
    }

    boolean isApplied() {
      return outcome instanceof Outcome.Applied;
    }

    Optional<String> outage() {
      if (outcome instanceof Outcome.Indeterminate unknown) {
        return Optional.of(unknown.detail());
      }
      return outcome instanceof Outcome.Rejected rejected
          && rejected.reason() == Outcome.Rejected.Reason.UNAVAILABLE
          ? Optional.of(rejected.detail()) : Optional.empty();
    }

    boolean isRejected() {
      return outcome instanceof Outcome.Rejected;
    }
  }

  /** {@code ended} gets the reason if the cluster has not answered. */
  Batch(Link link, Holder holder, List<String> keys, List<Waiting> commands,
      Consumer<Optional<String>> ended) {
    this.link = link;
    this.holder = holder;
    this.keys = keys;
    this.waiting = commands;
    this.ended = ended;
    this.id = holder.nextId();
    this.turn = new Turn(link, holder, id);
  }

  /** Asks the node for holders first. That takes one message, where a rejection takes a round. */
  void sendAfterAsking() {
    revokeOr(this::sendPlainly);
  }

  /** Tries without a lease, which is cheapest if nobody has cached the keys. */
  void sendPlainly() {
    send(Optional.empty(),
        replies -> settle(replies, Reply::isHeldBack, () -> revokeOr(this::sendUnderLease)));
  }

  /** A command without a known outcome may take effect for as long as its lease exists. */
  void sendAsOwner(HeldLease lease) {
    holder.beginWrite(lease);
    send(Optional.of(lease.id()), replies -> {
      lease.endWrite();
      if (!replies.stream().allMatch(
          reply -> reply.isApplied() || reply.isRejected() && !reply.isHeldBack())) {
        holder.release(List.of(lease.id()));
      }
      settle(replies, Reply::isHeldBack, this::sendUnderLease);
    });
  }

  private void revokeOr(Runnable withoutHolders) {
    askForHolders(InstanceId.NONE, (cached, failure) -> {
      if (failure == null && cached.value()) {
        revoke(cached.index().next());
      } else {
        withoutHolders.run();
      }
    });
  }

  /**
   * Asks for the lease, and hears of that as the holders do, but after them. So the commands
   * usually enter the log right behind the releases, and need no round of their own.
   */
  private void revoke(InstanceId next) {
    CompletableFuture<Void> heard = new CompletableFuture<>();
    link.submit(request(0), (grant, failure) -> {
      if (failure != null || !grant.waits()) {
        sendUnderLease();
      } else if (heard.isDone()) { // of an earlier entry
        askForHolders(InstanceId.NONE, (cached, ignored) -> sendUnderLease());
      } else {
        heard.thenRun(this::sendUnderLease);
      }
    });
    askForHolders(next, (cached, failure) -> heard.complete(null));
  }

  private void askForHolders(InstanceId least, BiConsumer<Link.Answer<Boolean>, Throwable> then) {
    link.read(ReadMode.STALE, least, new LeaseCommands.IsCached(keys), then);
  }

  private LeaseCommands.Acquire request(int commands) {
    return new LeaseCommands.Acquire(id, Lease.Kind.BATCH, keys, commands);
  }

  /** The commands follow the request for their lease at once. */
  void sendUnderLease() {
    holder.releaseGranted(keys);
    CompletableFuture<List<Reply>> all = new CompletableFuture<>();
    link.submit(request(waiting.size()), (grant, failure) -> all.thenAccept(replies -> {
      Runnable again = () -> turn.await(Optional.ofNullable(grant), this::sendUnderLease);
      if (givesNoLeases(failure)) {
        settle(replies, Reply::isRejected,
            () -> send(Optional.empty(), plain -> settle(plain, Reply::isHeldBack, again)));
        return;
      } else if (replies.stream().noneMatch(Reply::isHeldBack)
          && !replies.stream().allMatch(Reply::isApplied)) {
        holder.release(List.of(id)); // otherwise the last command has ended it
      }
      settle(replies, Reply::isHeldBack, again);
    }));
    send(Optional.of(id), all::complete);
  }

  /** As in a cluster that is not yet fully upgraded. */
  private static boolean givesNoLeases(Throwable failure) {
    return Link.isRejected(failure, Outcome.Rejected.Reason.TOO_LARGE) || !Link.isHeldBack(failure)
        && Link.isRejected(failure, Outcome.Rejected.Reason.STATE_MACHINE);
  }

  private void send(Optional<String> lease, Consumer<List<Reply>> then) {
    SortedMap<Integer, Reply> replies = new TreeMap<>();
    List<Waiting> sent = waiting;
    for (int i = 0; i < sent.size(); i++) {
      int place = i;
      link.write(lease, sent.get(place).command(), (outcome, failure) -> {
        replies.put(place, new Reply(sent.get(place), outcome, failure));
        if (replies.size() == sent.size()) {
          then.accept(List.copyOf(replies.values()));
        }
      });
    }
  }

  /** Tells the callers of all commands that are not repeated. */
  private void settle(List<Reply> replies, Predicate<Reply> repeated, Runnable again) {
    waiting = replies.stream().filter(repeated).map(Reply::to).toList();
    if (waiting.isEmpty()) {
      ended.accept(replies.get(replies.size() - 1).outage());
    } else {
      again.run();
    }
    replies.stream().filter(repeated.negate())
        .forEach(reply -> link.tell(reply.to().caller(), reply.outcome(), reply.failure()));
  }
}
