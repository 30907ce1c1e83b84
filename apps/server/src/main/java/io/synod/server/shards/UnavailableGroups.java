package io.synod.server.shards;

import io.synod.api.host.GroupStatus;
import io.synod.api.host.Host;
import io.synod.api.host.Overview;
import io.synod.peers.timing.Durations;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The groups that the overview has shown as unavailable for longer than an election takes. Hosts
 * that are up, but have no working copy, would otherwise redirect clients in a circle. Thread-safe.
 */
public final class UnavailableGroups {
  private final Host host;
  private final LongSupplier clock;
  /** When each was first seen so, in an unbroken series of overviews. */
  private Map<String, Long> since = Map.of();
  /** Empty while an overview is under way. */
  private OptionalLong answeredAt;
  private volatile Set<String> lasting = Set.of();

  public UnavailableGroups(Host host, LongSupplier clock) {
    this.host = host;
    this.clock = clock;
    this.answeredAt = OptionalLong.of(clock.getAsLong());
  }

  public boolean contains(String group) {
    return lasting.contains(group);
  }

  /** Call it regularly. An overview costs all hosts time, so it is asked for only in trouble. */
  public synchronized void update(boolean trouble) {
    if ((trouble || !since.isEmpty()) && answeredAt.isPresent()
        && clock.getAsLong() - answeredAt.getAsLong() >= Durations.WATCH) {
      answeredAt = OptionalLong.empty();
      host.overview().thenApply(Overview::groups).exceptionally(stopped -> List.of())
          .thenAccept(this::seen);
    }
  }

  private synchronized void seen(List<GroupStatus> groups) {
    long now = clock.getAsLong();
    answeredAt = OptionalLong.of(now);
    since = groups.stream().filter(group -> group.health() == GroupStatus.Health.UNAVAILABLE)
        .map(group -> group.info().id().name())
        .collect(Collectors.toMap(name -> name, name -> since.getOrDefault(name, now)));
    lasting = since.keySet().stream().filter(name -> now - since.get(name) >= Durations.ELECTION)
        .collect(Collectors.toSet());
  }
}
