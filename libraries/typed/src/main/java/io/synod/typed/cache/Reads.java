package io.synod.typed.cache;

import io.synod.api.replication.Outcome;
import io.synod.typed.Requests;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Answers the queries that are not cached, and keeps the answers if it gets a lease. */
final class Reads {
  private final Link link;
  private final Holder holder;
  private final Answers answers;

  Reads(Link link, Holder holder, Answers answers) {
    this.link = link;
    this.holder = holder;
    this.answers = answers;
  }

  <R> void query(Link.Question<R> query, List<String> keys, CompletableFuture<R> caller) {
    if (keys.isEmpty()) { // no write would revoke its lease
      link.read(query,
          (answer, failure) -> link.tell(caller, failure == null ? answer.value() : null, failure));
      return;
    }
    holder.covering(keys).findFirst().ifPresentOrElse(lease -> read(query, lease, caller),
        () -> acquire(keys, (lease, failure) -> {
          if (Link.isRejected(failure, Outcome.Rejected.Reason.TOO_LARGE)) { // or not permitted
            link.tell(caller, null, failure);
          } else {
            read(query, lease, caller);
          }
        }));
  }

  void lease(List<String> keys, CompletableFuture<Boolean> caller) {
    if (holder.covering(keys).anyMatch(own -> own.grant().isPresent() && own.use(link.now()))) {
      link.tell(caller, true, null);
    } else {
      acquire(keys, (lease, failure) -> link.tell(caller, holder.has(lease), failure));
    }
  }

  private void acquire(List<String> keys, BiConsumer<HeldLease, Throwable> then) {
    HeldLease lease = holder.add(Lease.Kind.READ, keys);
    long askedAt = link.now();
    link.submit(lease.request(), (grant, failure) -> {
      if (failure != null) {
        holder.release(List.of(lease.id()));
      } else if (grant.granted()) {
        holder.granted(lease, grant, askedAt);
      } else {
        holder.forget(lease.id());
      }
      then.accept(lease, failure);
    });
  }

  private <R> void read(Link.Question<R> query, HeldLease lease, CompletableFuture<R> caller) {
    OptionalLong before = lease.steadyVersion();
    lease.use(link.now());
    link.read(query, (answer, failure) -> {
      if (failure == null && holder.has(lease) && before.isPresent()
          && before.equals(lease.steadyVersion())
          && !Requests.dependsOnContext(link.replies().types(), query.query(), answer.encoded())) {
        answers.put(link.replies().types(), query, answer, lease);
      }
      link.tell(caller, failure == null ? answer.value() : null, failure);
    });
  }
}
