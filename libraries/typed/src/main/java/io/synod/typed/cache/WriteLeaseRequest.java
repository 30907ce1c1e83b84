package io.synod.typed.cache;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Takes a lease of the kind WRITE, and tells its caller whether it has it. */
final class WriteLeaseRequest {
  private final Link link;
  private final Holder holder;
  private final HeldLease lease;
  private final Turn turn;
  private final CompletableFuture<Boolean> caller;

  private WriteLeaseRequest(
      Link link, Holder holder, HeldLease lease, CompletableFuture<Boolean> caller) {
    this.link = link;
    this.holder = holder;
    this.lease = lease;
    this.turn = new Turn(link, holder, lease.id());
    this.caller = caller;
  }

  static void begin(
      Link link, Holder holder, List<String> keys, CompletableFuture<Boolean> caller) {
    if (holder.owned(keys).isPresent()) {
      link.tell(caller, true, null);
    } else {
      holder.releaseGranted(keys);
      new WriteLeaseRequest(link, holder, holder.add(Lease.Kind.WRITE, keys), caller).attempt();
    }
  }

  private void attempt() {
    long askedAt = link.now();
    link.submit(lease.request(), (grant, failure) -> {
      if (holder.has(lease) && (failure == null ? grant.waits() : Link.isHeldBack(failure))) {
        turn.await(Optional.ofNullable(grant), this::attempt);
        return;
      } else if (failure == null && grant.granted()) {
        holder.granted(lease, grant, askedAt);
      } else {
        holder.release(List.of(lease.id()));
      }
      link.tell(caller, holder.has(lease), failure);
    });
  }
}
