package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.synod.api.host.Host;
import io.synod.api.transport.PeerAddress;
import io.synod.runtime.host.ServerHost;
import io.synod.server.shards.ShardKeeper;
import io.synod.server.shards.ShardMap;
import io.synod.server.shards.Shards;
import io.synod.server.shards.UnavailableGroups;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The shards of a host. It serves each one of which it has a working copy, and redirects the
 * requests for the others. That is decided before a request goes to a replica, so a redirected
 * request has had no effect.
 */
final class ShardedKeyspace implements Keyspace {
  /** Enough for a replica that is just starting; and hosts that all lack it redirect slowly. */
  static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
  /** The first requests to a new cluster wait for its shards. */
  private static final long START_NANOS = TimeUnit.SECONDS.toNanos(4);

  private final ServerHost host;
  private final Shards shards;
  private final ShardKeeper keeper;
  private final ShardMap map;
  private final List<LocalShard> locals;
  private final Handovers handovers;
  private final UnavailableGroups unavailable;

  ShardedKeyspace(ServerHost host, Shards shards, ShardKeeper keeper) {
    this.host = host;
    this.shards = shards;
    this.keeper = keeper;
    this.map = new ShardMap(host);
    this.unavailable = new UnavailableGroups(host, System::nanoTime);
    this.handovers = new Handovers(shards.count());
    this.locals = IntStream.range(0, shards.count())
        .mapToObj(shard -> new LocalShard(host, Shards.name(shard))).toList();
  }

  Host host() {
    return host;
  }

  Shards shards() {
    return shards;
  }

  @Override
  public int slot(Command command, RespParser parser, ByteBuf in) {
    return KeySlots.of(command, parser, in);
  }

  @Override
  public int shard(int slot) {
    return shards.of(slot);
  }

  private Optional<List<ShardMap.Server>> copies(int shard) {
    return keeper.isAgreed() ? map.servers(shard) : Optional.empty();
  }

  /** Without a quorum the last copy that is up must not take the clients of the others. */
  private Optional<List<ShardMap.Server>> servers(int shard) {
    return copies(shard).map(up ->
        (lacksQuorum(shard) || up.size() > 1 && isBrokenEverywhere(shard)) && position(up) >= 0
            ? List.of() : up);
  }

  private boolean isBrokenEverywhere(int shard) {
    return locals.get(shard).isInTrouble() && unavailable.contains(Shards.name(shard))
        && !isOnlyWayOut(shard);
  }

  /** If no copy is better than a full one, that must take the deletions. */
  private boolean isOnlyWayOut(int shard) {
    return unavailable.contains(Shards.name(shard))
        && locals.get(shard).serving().filter(ServiceState::isFull).isPresent();
  }

  private boolean lacksQuorum(int shard) {
    return !map.hearsAll() && !host.reachesQuorum(Shards.name(shard))
        && locals.get(shard).serving().filter(replica -> replica.problem().isEmpty()).isEmpty();
  }

  /** As {@link ShardMap#beyondPartition}, for a shard that no host on this side serves. */
  Optional<ShardMap.Server> beyondPartition(int shard) {
    return servers(shard).filter(List::isEmpty).flatMap(none -> map.beyondPartition(shard));
  }

  /** A copy without a quorum still answers stale reads. */
  Optional<Route> forStaleReads(int shard) {
    return servers(shard).filter(List::isEmpty).flatMap(none -> locals.get(shard).serving())
        .map(Here::new);
  }

  private int position(List<ShardMap.Server> servers) {
    return servers.stream().map(ShardMap.Server::host).toList().indexOf(host.name());
  }

  /** The host that clients are told to use. */
  Optional<ShardMap.Server> announced(int shard) {
    return servers(shard).flatMap(servers -> servers.stream().findFirst());
  }

  /** The shards for which this host is announced. Brings {@link #handovers} up to date. */
  synchronized List<Integer> own() {
    List<Integer> own = IntStream.range(0, shards.count()).boxed().filter(shard -> announced(shard)
        .filter(server -> server.host().equals(host.name())).isPresent()).toList();
    handovers.observe(own);
    return own;
  }

  Handovers handovers() {
    return handovers;
  }

  /** Whether this host has a copy of the shard that stays. */
  boolean keeps(int shard) {
    return servers(shard).orElse(List.of()).stream()
        .anyMatch(server -> server.host().equals(host.name()) && !server.leaving());
  }

  /** A text that changes when any shard is announced at another host, or is replaced. */
  String mapText() {
    return IntStream.range(0, shards.count()).mapToObj(shard ->
        host.group(Shards.name(shard)).map(group -> group.id().generation()).orElse(0L) + "@"
            + announced(shard).map(server -> server.host().name()).orElse(""))
        .collect(Collectors.joining(","));
  }

  /** Why some shard is announced at no host; empty if all are. */
  Optional<String> gap() {
    return IntStream.range(0, shards.count()).filter(shard -> announced(shard).isEmpty())
        .mapToObj(this::whyUnserved).findFirst();
  }

  private String whyUnserved(int shard) {
    return copies(shard).map(up -> up.isEmpty()
        ? "no host with a replica of " + Shards.name(shard) + " is up"
        : host.name() + " reaches no quorum of " + Shards.name(shard))
        .orElseGet(() -> keeper.absence(shard));
  }

  /** The redirection to the announced host, if that is another one. */
  Optional<Route> toAnnounced(int shard) {
    return announced(shard).filter(server -> !server.host().equals(host.name()))
        .map(server -> moved(server, 0));
  }

  @Override
  public Route route(int shard) {
    List<ShardMap.Server> servers = servers(shard).orElse(List.of());
    if (servers.isEmpty()) {
      String why = whyUnserved(shard);
      return new Refused(slot -> "CLUSTERDOWN Hash slot not served: " + why,
          keeper.isCreating() ? START_NANOS : PATIENCE_NANOS);
    }
    int own = position(servers);
    if (own < 0 || own > 0 && servers.get(own).leaving()) {
      return moved(servers.get(0), 0);
    }
    LocalShard local = locals.get(shard);
    Optional<ServiceState> replica = local.serving();
    if (servers.get(own).unfit() && !servers.get(0).unfit() && !isOnlyWayOut(shard)) {
      return moved(servers.get(0), 0);
    } else if (servers.size() > 1 && replica.map(ServiceState::isLagging).orElse(true)
        && !isOnlyWayOut(shard)) {
      return moved(servers.get((own + 1) % servers.size()), PATIENCE_NANOS);
    }
    return replica.<Route>map(Here::new).orElseGet(() -> new Refused(
        slot -> "TRYAGAIN nothing was done: the replica of " + Shards.name(shard) + " at "
            + host.name() + " is not ready" + local.problem(), PATIENCE_NANOS));
  }

  static Refused moved(ShardMap.Server server, long patienceNanos) {
    return new Refused(slot -> "MOVED " + slot + " " + endpoint(server.redis()), patienceNanos);
  }

  /** Redis writes no brackets around an IPv6 address. */
  static String hostOf(PeerAddress address) {
    return address.host().replace("[", "").replace("]", "");
  }

  static String endpoint(PeerAddress address) {
    return hostOf(address) + ":" + address.port();
  }

  @Override
  public void update() {
    own();
    boolean trouble = false;
    for (int shard = 0; shard < shards.count(); shard++) {
      if (position(copies(shard).orElse(List.of())) >= 0) {
        locals.get(shard).update();
        trouble |= locals.get(shard).isInTrouble();
      }
    }
    unavailable.update(trouble);
  }

  /** Each shard has its own log. */
  @Override
  public CompletionStage<Long> applied() {
    return CompletableFuture.completedFuture(0L);
  }

  @Override
  public CompletionStage<Info> info() {
    return CompletableFuture.completedFuture(new Info(host.name().toString(), "", String.join(
        "\r\n", "master_repl_offset:0", "", "# Cluster", "cluster_enabled:1",
        "synod_shards:" + shards.count(), "synod_own_shards:" + own().size(), "")));
  }

  @Override
  public Optional<ShardedKeyspace> cluster() {
    return Optional.of(this);
  }
}
