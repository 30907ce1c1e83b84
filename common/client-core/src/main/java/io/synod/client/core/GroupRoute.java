package io.synod.client.core;

import io.synod.api.model.Era;
import io.synod.api.transport.PeerAddress;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Chooses the host for one group. A round tries the hosts that are said to have it, and asks a few
 * others in case it has moved. Hosts that are known to be down come last.
 */
final class GroupRoute implements NodeChoice {
  /** Asking all would connect to each host of a large cluster whenever one group is down. */
  private static final int GUIDES = 3;

  private final HostPool pool;
  private final long shunNanos;
  private final LongSupplier clock;
  private final Set<PeerAddress> failed = new HashSet<>();
  private List<PeerAddress> hosts = List.of();
  private PeerAddress current;
  /** The best host, if it has not served the group, and when that was. */
  private Optional<PeerAddress> shunned = Optional.empty();
  private long shunnedAt;

  GroupRoute(HostPool pool, long shunNanos, LongSupplier clock) {
    this.pool = pool;
    this.shunNanos = shunNanos;
    this.clock = clock;
    this.current = pick().orElseThrow();
  }

  /** A host has said where the group is, the best host first. */
  void told(List<PeerAddress> where) {
    hosts = where;
  }

  /** Turns to the best host, unless that is the present one or has failed; true if it has. */
  boolean improve() {
    if (hosts.isEmpty() || hosts.get(0).equals(current)) {
      return false;
    }
    PeerAddress best = hosts.get(0);
    long now = clock.getAsLong();
    if (pool.isDown(best)) {
      pool.probe(best, now);
      return false;
    } else if (shunned.filter(best::equals).isPresent() && now - shunnedAt < shunNanos) {
      return false;
    }
    current = best;
    return true;
  }

  @Override
  public PeerAddress current() {
    return current;
  }

  @Override
  public boolean areAllIn(Set<PeerAddress> nodes) {
    return nodes.containsAll(hosts.isEmpty() ? pool.addresses() : hosts);
  }

  @Override
  public void works() {
    failed.clear();
  }

  @Override
  public boolean next() {
    failed.add(current);
    if (hosts.indexOf(current) == 0) {
      shunned = Optional.of(current);
      shunnedAt = clock.getAsLong();
    }
    boolean allFailed = pick().isEmpty();
    if (allFailed) {
      failed.clear();
    }
    current = pick().orElseThrow();
    return allFailed;
  }

  private Optional<PeerAddress> pick() {
    boolean asksOthers =
        hosts.isEmpty() || failed.stream().filter(host -> !hosts.contains(host)).count() < GUIDES;
    return Stream.concat(hosts.stream(), asksOthers ? pool.addresses().stream() : Stream.empty())
        .filter(host -> !failed.contains(host)).min(Comparator.comparing(pool::isDown));
  }

  /** The members of a group in hosts have no addresses. */
  @Override
  public void learn(Era era, List<PeerAddress> members) {}
}
