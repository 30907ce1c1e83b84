package io.synod.server.shards;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.HostInfo;
import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import io.synod.runtime.host.ServerHost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Where Redis clients should go for each shard, as far as one host knows. Thread-safe. */
public final class ShardMap {
  private final ServerHost host;
  private volatile Ports ports = new Ports(List.of(), Map.of());

  /** The Redis ports of those of these hosts that are up. */
  private record Ports(List<HostInfo> hosts, Map<NodeId, PeerAddress> live) {}

  /**
   * A host that is up and has a copy of a shard.
   *
   * @param leaving whether the copy is about to be removed or restarted
   * @param unfit whether its host says that others would serve better
   */
  public record Server(NodeId host, PeerAddress redis, boolean leaving, boolean unfit) {}

  public ShardMap(ServerHost host) {
    this.host = host;
  }

  /** The best first, which is the one to announce. Empty if the shard does not exist. */
  public Optional<List<Server>> servers(int shard) {
    Map<NodeId, PeerAddress> live = livePorts();
    return host.group(Shards.name(shard)).map(group -> bestFirst(group).stream()
        .filter(live::containsKey)
        .map(name -> new Server(name, live.get(name),
            !group.hosts().contains(name) || group.restarting().equals(Optional.of(name)),
            host.isUnfit(group.id().name(), name)))
        .sorted(Comparator.comparing(Server::unfit)).toList());
  }

  /** Whether this host hears all others. */
  public boolean hearsAll() {
    return livePorts().size() == host.hosts().size();
  }

  /**
   * If this host misses most hosts, these probably go on without it. Then this is the one of them
   * that would serve the shard.
   */
  public Optional<Server> beyondPartition(int shard) {
    List<HostInfo> hosts = host.hosts();
    List<HostInfo> missed = hosts.stream().filter(one -> !one.live()).toList();
    return host.group(Shards.name(shard)).filter(any -> 2 * missed.size() > hosts.size()).stream()
        .flatMap(group -> bestFirst(group).stream())
        .flatMap(name -> missed.stream().filter(one -> one.name().equals(name)))
        .flatMap(one -> HostLabels.redis(one).stream()
            .map(at -> new Server(one.name(), at, false, false)))
        .findFirst();
  }

  /**
   * During a move the copies that stay come first: a new one may lack the state, and one that
   * leaves will not learn the outcome of its last commands.
   */
  static List<NodeId> bestFirst(GroupInfo group) {
    List<NodeId> wanted = group.hosts();
    int staying = !group.moving() || group.restarting().isPresent() ? wanted.size()
        : group.leaving().isEmpty() || group.leaving().size() > wanted.size() ? 1
        : wanted.size() - group.leaving().size();
    List<NodeId> order = new ArrayList<>(wanted.subList(0, staying));
    if (order.remove(group.preferredLeader())) {
      order.add(0, group.preferredLeader());
    }
    group.restarting().ifPresent(order::remove);
    order.addAll(group.leaving());
    order.addAll(wanted);
    return order.stream().distinct().toList();
  }

  private Map<NodeId, PeerAddress> livePorts() {
    List<HostInfo> hosts = host.hosts();
    Ports known = ports;
    if (known.hosts() != hosts) { // a host keeps its list until something changes
      Map<NodeId, PeerAddress> live = new HashMap<>();
      hosts.stream().filter(HostInfo::live)
          .forEach(one -> HostLabels.redis(one).ifPresent(port -> live.put(one.name(), port)));
      known = new Ports(hosts, live);
      ports = known;
    }
    return known.live();
  }
}
