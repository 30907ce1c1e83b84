package io.synod.typed.cache;

import io.synod.api.replication.Outcome;
import io.synod.typed.Command;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Submits the commands of a client, when no other client has cached their keys. */
final class Writes<S extends Leases.In> {
  private final Link<S> link;
  private final Holder holder;
  private final Answers answers;

  Writes(Link<S> link, Holder holder, Answers answers) {
    this.link = link;
    this.holder = holder;
    this.answers = answers;
  }

  <R> void submit(Command<? super S, R> command, List<String> keys, CompletableFuture<R> caller) {
    owned(keys).ifPresentOrElse(lease -> asOwner(lease, command, keys, caller),
        () -> new Single<>(command, keys, caller).begin());
  }

  private Optional<HeldLease> owned(List<String> keys) {
    return holder.covering(keys).filter(lease -> lease.request().kind() == Lease.Kind.WRITE
        && lease.grant().isPresent() && lease.use(link.now())).findFirst();
  }

  /** A command without a known outcome may take effect for as long as its lease exists. */
  private <R> void asOwner(HeldLease lease, Command<? super S, R> command, List<String> keys,
      CompletableFuture<R> caller) {
    answers.clear(lease);
    lease.beginWrite();
    link.write(lease.id(), command, (result, failure) -> {
      lease.endWrite();
      if (Link.isHeldBack(failure) || failure != null
          && !Link.isRejected(failure, Outcome.Rejected.Reason.STATE_MACHINE)) {
        holder.release(List.of(lease.id()));
      }
      if (Link.isHeldBack(failure)) {
        new Single<>(command, keys, caller).begin();
      } else {
        link.tell(caller, result, failure);
      }
    });
  }

  /** Takes a lease of the kind WRITE. */
  void own(List<String> keys, CompletableFuture<Boolean> caller) {
    if (owned(keys).isPresent()) {
      link.tell(caller, true, null);
      return;
    }
    holder.releaseGranted(keys);
    HeldLease lease = holder.add(Lease.Kind.WRITE, keys);
    new Turn(link, holder, lease.id(), turn -> {
      long askedAt = link.now();
      link.submit(lease.request(), (grant, failure) -> {
        if (failure == null && grant.granted()) {
          holder.granted(lease, grant, askedAt);
        } else if (failure == null && holder.has(lease)
            && grant.order() != LeaseCommands.Grant.NO_PLACE) {
          turn.refused(grant);
          return;
        } else {
          holder.release(List.of(lease.id()));
        }
        turn.end();
        link.tell(caller, holder.has(lease), failure);
      });
    }).begin();
  }

  /** A command follows the request for its lease at once, so without holders it needs one round. */
  private final class Single<R> {
    private final Command<? super S, R> command;
    private final LeaseCommands.Acquire request;
    private final CompletableFuture<R> caller;

    Single(Command<? super S, R> command, List<String> keys, CompletableFuture<R> caller) {
      this.command = command;
      this.request = holder.request(Lease.Kind.ONCE, keys);
      this.caller = caller;
    }

    void begin() {
      holder.releaseGranted(request.keys());
      new Turn(link, holder, request.id(), this::attempt).begin();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // both answers come in steps, and never fail it
    private void attempt(Turn turn) {
      CompletableFuture<Optional<LeaseCommands.Grant>> place = new CompletableFuture<>();
      link.submit(request, (grant, failure) -> place.complete(Optional.ofNullable(grant)));
      link.write(request.id(), command, (result, failure) -> place.thenAccept(grant -> {
        if (Link.isHeldBack(failure) && grant.isPresent()) {
          turn.refused(grant.get());
          return;
        } else if (failure != null || grant.isEmpty()) {
          holder.release(List.of(request.id()));
        }
        turn.end();
        link.tell(caller, result, failure);
      }));
    }
  }
}
