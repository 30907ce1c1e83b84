package io.synod.typed.cache;

import io.synod.typed.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The leases of a state, in the order of their requests. One is <em>granted</em> when no earlier
 * one conflicts with it, and then <em>revoked</em> while a later one does.
 *
 * @param caching the leases of the kinds READ and WRITE
 * @param writing those of the kinds WRITE and BATCH
 * @param ended one number: all leases that commands up to it have renewed are over
 */
record LeaseQueue(
    SortedMap<String, Lease> byId, KeyIndex caching, KeyIndex writing, List<Long> ended)
    implements Leases.Content {
  LeaseQueue() {
    this(new TreeMap<>(), new KeyIndex(), new KeyIndex(), new ArrayList<>(List.of(0L)));
  }

  Optional<Lease> named(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  void put(Lease lease) {
    if (byId.put(lease.id(), lease) != null) {
      return; // kind and keys of a lease never change
    }
    if (lease.kind() != Lease.Kind.BATCH) {
      caching.add(lease.id(), lease.keys());
    }
    if (lease.kind() != Lease.Kind.READ) {
      writing.add(lease.id(), lease.keys());
    }
  }

  void remove(String id) {
    Lease lease = byId.remove(id);
    if (lease != null) {
      caching.remove(id, lease.keys());
      writing.remove(id, lease.keys());
    }
  }

  void endUpTo(long number) {
    if (number > endedUpTo()) {
      ended.set(0, number);
      renewedUpTo(number).map(Lease::id).toList().forEach(this::remove);
    }
  }

  Stream<Lease> renewedUpTo(long number) {
    return byId.values().stream().filter(lease -> lease.renewed() <= number);
  }

  long endedUpTo() {
    return ended.get(0);
  }

  private Stream<Lease> rivals(Lease lease) {
    Stream<KeyIndex> indexes = switch (lease.kind()) {
      case READ -> Stream.of(writing);
      case BATCH -> Stream.of(caching);
      case WRITE -> Stream.of(caching, writing);
    };
    return indexes.flatMap(index -> index.overlapping(lease.keys())).map(byId::get)
        .filter(lease::conflicts);
  }

  boolean isGranted(Lease lease) {
    return rivals(lease).noneMatch(rival -> rival.order() < lease.order());
  }

  boolean isRevoked(Lease lease) {
    return rivals(lease).findAny().isPresent() && isGranted(lease);
  }

  /** The leases under which a client may answer queries about these keys from its memory. */
  Stream<Lease> caches(List<String> keys) {
    return caching.overlapping(keys).map(byId::get).filter(this::isGranted);
  }

  /** Takes no time for leases that no writer wants, because holders ask after each change. */
  LeaseCommands.News newsFor(String holder) {
    LeaseCommands.News news = new LeaseCommands.News(new TreeSet<>(), new TreeSet<>());
    writing.ids().forEach((key, writers) -> {
      writers.stream().filter(id -> Keys.covers(holder, id) && isGranted(byId.get(id)))
          .forEach(news.granted()::add);
      caching.overlapping(List.of(key))
          .filter(id -> Keys.covers(holder, id) && isRevoked(byId.get(id)))
          .forEach(news.revoked()::add);
    });
    return news;
  }
}
