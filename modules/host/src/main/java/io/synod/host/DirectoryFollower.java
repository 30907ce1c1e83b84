package io.synod.host;

import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.host.directory.Changes;
import io.synod.host.directory.Entries;
import io.synod.host.directory.Order;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps the host's copy of the directory up to date, from the replicas of the master. */
final class DirectoryFollower {
  private final HostRecords records;
  private final HostPeers peers;
  private final Calls calls;
  private final Consumer<Changes> onChanges;
  private boolean fetching;
  private int fruitless;

  DirectoryFollower(HostRecords records, HostPeers peers, Calls calls, Consumer<Changes> then) {
    this.records = records;
    this.peers = peers;
    this.calls = calls;
    this.onChanges = then;
  }

  /** Asks only if a heartbeat has shown a later version, so an idle cluster asks nothing. */
  void check() {
    long known = records.entries().version();
    List<HostPeers.Master> masters = peers.masters();
    if (!fetching && isAnyAhead(masters, known)) {
      fetchUpToLeader(masters, known);
    }
  }

  /** Without a stream, because each heartbeat asks. */
  private static boolean isAnyAhead(List<HostPeers.Master> masters, long known) {
    for (HostPeers.Master master : masters) {
      if (master.version() > known) {
        return true;
      }
    }
    return false;
  }

  private void fetchUpToLeader(List<HostPeers.Master> masters, long known) {
    // A replica that is ahead of the leader may come from a copy of the cluster.
    long decided = masters.stream().filter(HostPeers.Master::leads)
        .mapToLong(HostPeers.Master::version).max().orElse(Long.MAX_VALUE);
    fetch(masters.stream().filter(master -> master.version() > known && master.version() <= decided)
        .map(HostPeers.Master::host).toList());
  }

  /** The master may have moved to hosts that this one does not know. Any other host knows them. */
  void tick() {
    if (peers.masters().stream().allMatch(master -> master.version() == 0)) {
      fetch(List.copyOf(peers.liveness().live()));
    }
    check();
  }

  private void fetch(List<NodeId> sources) {
    if (!fetching && !sources.isEmpty()) {
      fetching = true;
      calls.host(sources.get(Math.floorMod(fruitless, sources.size())),
          HostMessage.Call.Kind.LOCAL_QUERY,
          new Order.Follow(records.entries().version()).encode(), this::onAnswer);
    }
  }

  private void onAnswer(HostMessage.Answer answer) {
    Entries entries = records.entries();
    Optional<Changes> news = Calls.decoded(answer, Changes::readFrom)
        .filter(changes -> changes.version() > entries.version()
            && (entries.origin() == 0 || entries.origin() == changes.origin()));
    fetching = news.isPresent();
    fruitless += fetching ? 0 : 1;
    news.ifPresent(changes -> records.merge(changes, () -> {
      fetching = false;
      onChanges.accept(changes);
      check();
    }));
  }
}
