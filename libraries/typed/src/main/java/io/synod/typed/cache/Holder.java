package io.synod.typed.cache;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Keeps the leases of a client: renews those in use, and releases those that others want. */
final class Holder {
  private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();
  /** About 30 kB. */
  private static final int IDS_PER_COMMAND = 1_000;

  private final String name;
  private final Link link;
  private final Answers answers;
  private final SortedMap<String, HeldLease> held = new TreeMap<>();
  private final KeyIndex index = new KeyIndex();
  private final Set<String> releasing = new TreeSet<>();
  private final Map<String, Runnable> waiting = new TreeMap<>();
  private Set<String> granted = new TreeSet<>();
  private long requests;
  private boolean listening;
  private boolean renewing;

  Holder(String name, Link link, Answers answers) {
    this.name = name;
    this.link = link;
    this.answers = answers;
  }

  String nextId() {
    return name + "/" + ++requests;
  }

  HeldLease add(Lease.Kind kind, List<String> keys) {
    HeldLease lease = new HeldLease(new LeaseCommands.Acquire(nextId(), kind, keys, 0));
    held.put(lease.id(), lease);
    index.add(lease.id(), keys);
    return lease;
  }

  boolean has(HeldLease lease) {
    return held.containsKey(lease.id());
  }

  Stream<HeldLease> covering(List<String> keys) {
    return index.overlapping(keys).map(held::get).filter(lease -> lease.covers(keys));
  }

  /** The lease under which this client may change these keys now. */
  Optional<HeldLease> owned(List<String> keys) {
    return covering(keys).filter(lease -> lease.request().kind() == Lease.Kind.WRITE
        && lease.grant().isPresent() && lease.use(link.now())).findFirst();
  }

  void beginWrite(HeldLease lease) {
    answers.clear(lease);
    lease.beginWrite();
  }

  void granted(HeldLease lease, LeaseCommands.Grant grant, long askedAt) {
    if (!has(lease)) {
      release(List.of(lease.id())); // its first release may have overtaken the request
      return;
    }
    lease.granted(grant, askedAt);
    listen();
    renewLater(grant.terms());
  }

  private void renewLater(Leases.Terms terms) {
    if (!renewing && !held.isEmpty()) {
      renewing = true;
      link.after(terms.renewalNanos(), () -> {
        renewing = false;
        renewUsed();
        renewLater(terms);
      });
    }
  }

  private void renewUsed() {
    List<String> used = new ArrayList<>();
    List<String> ended = new ArrayList<>();
    held.values().stream().filter(lease -> lease.grant().isPresent()).forEach(lease -> {
      if (!lease.lasts(link.now())) {
        ended.add(lease.id());
      } else if (lease.takeUse()) {
        used.add(lease.id());
      }
    });
    release(ended);
    inParts(used, this::renew);
  }

  /** Without an answer the leases end by themselves. */
  private void renew(List<String> ids) {
    long askedAt = link.now();
    SortedMap<String, Long> orders = new TreeMap<>();
    ids.forEach(id -> orders.put(id, held.get(id).grant().orElseThrow().order()));
    link.submit(new LeaseCommands.Renew(orders), (renewed, failure) -> {
      if (failure == null) {
        renewed.stream().map(held::get).filter(Objects::nonNull)
            .forEach(lease -> lease.granted(lease.grant().orElseThrow(), askedAt));
        release(ids.stream().filter(id -> !renewed.contains(id) && held.containsKey(id)).toList());
      } else if (Link.isRejected(failure, Outcome.Rejected.Reason.STATE_MACHINE)) {
        release(ids);
      }
    });
  }

  /** Before a write of this client, which would only wait for them. */
  void releaseGranted(List<String> keys) {
    release(index.overlapping(keys).filter(id -> held.get(id).grant().isPresent()).toList());
  }

  void releaseAll() {
    release(List.copyOf(held.keySet()));
  }

  /** The answers go first: a writer continues as soon as the cluster has the release. */
  void release(Collection<String> ids) {
    ids.forEach(this::forget);
    inParts(ids.stream().filter(releasing::add).toList(), part -> link.submit(
        new LeaseCommands.Release(part), (nothing, failure) -> part.forEach(releasing::remove)));
  }

  void forget(String id) {
    HeldLease lease = held.remove(id);
    if (lease != null) {
      index.remove(id, lease.request().leased());
      answers.clear(lease);
    }
  }

  private static void inParts(List<String> ids, Consumer<List<String>> action) {
    for (int from = 0; from < ids.size(); from += IDS_PER_COMMAND) {
      action.accept(List.copyOf(ids.subList(from, Math.min(ids.size(), from + IDS_PER_COMMAND))));
    }
  }

  /** Runs {@code then} once, when that lease seems granted, unless {@link #endWait} comes first. */
  void awaitGrant(String id, Runnable then) {
    waiting.put(id, then);
    listen();
    wakeGranted();
  }

  void endWait(String id) {
    waiting.remove(id);
  }

  private void wakeGranted() {
    waiting.keySet().stream().filter(granted::remove).toList()
        .forEach(id -> waiting.remove(id).run());
  }

  private void listen() {
    if (!listening) {
      listenFrom(InstanceId.NONE);
    }
  }

  /** A node answers when it has applied that instance. News are hints; they may be old. */
  private void listenFrom(InstanceId next) {
    listening = !held.isEmpty() || !waiting.isEmpty();
    if (listening) {
      link.read(ReadMode.STALE, next, new LeaseCommands.NewsFor(name), (news, failure) -> {
        if (failure != null) {
          link.after(RETRY_NANOS, () -> listenFrom(InstanceId.NONE));
          return;
        }
        release(news.value().revoked());
        granted = news.value().granted();
        wakeGranted();
        listenFrom(news.index().next());
      });
    }
  }
}
