package io.synod.host;

import io.synod.api.effect.Clock;
import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.host.directory.Entries;
import io.synod.host.directory.Order;
import io.synod.host.directory.Placer;
import io.synod.host.replica.Condition;
import io.synod.host.replica.Liveness;
import io.synod.peers.timing.Durations;
import java.io.DataInputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Runs the {@link Placer} while the master leads at this host, and sends its orders. */
final class Placement {
  /** Longer than a restart, which should not cost every busy group a new copy. */
  private static final long AWAY_NANOS = Durations.PATIENCE;

  private final Clock clock;
  private final HostPeers peers;
  private final Entries entries;
  private final Calls calls;
  private final HostContext.Environment environment;
  private final long lostNanos;
  private final PlacementPause pause;
  private final Map<NodeId, Long> fullSince = new TreeMap<>();
  /** What the last round was computed from; nothing is computed while that stays the same. */
  private Optional<Map.Entry<Long, Placer.Absences>> basis = Optional.empty();
  /** The orders on their way, or the round that looks for them. */
  private int unanswered;
  private long awaitedVersion;

  Placement(HostContext context, HostPeers peers, Entries entries, Calls calls) {
    this.environment = context.environment();
    this.clock = context.clock();
    this.pause = new PlacementPause(clock.nanos());
    this.peers = peers;
    this.entries = entries;
    this.calls = calls;
    this.lostNanos = context.settings().nanos(HostSettings.REPLACE_AFTER);
  }

  Placer.Absences absences() {
    Liveness hosts = peers.liveness();
    Set<NodeId> behind = new TreeSet<>(hosts.saying(Condition::isBehind));
    behind.addAll(peers.recovering());
    Set<NodeId> full = new TreeSet<>(fullSince.keySet());
    full.removeIf(host -> clock.nanos() - fullSince.get(host) < AWAY_NANOS);
    return new Placer.Absences(hosts.live(),
        peers.downFor(Math.min(AWAY_NANOS, lostNanos)), peers.downFor(lostNanos),
        hosts.saying(Condition::isSick), behind, full);
  }

  void check() {
    Set<NodeId> full = peers.liveness().saying(its -> its.extent() == Condition.Extent.FULL);
    fullSince.keySet().retainAll(full);
    full.forEach(host -> fullSince.putIfAbsent(host, clock.nanos()));
    if (!peers.leadsMaster() || unanswered > 0 || entries.version() < awaitedVersion
        || !pause.isOver(clock.nanos(), this::isMoving)) {
      return;
    }
    Map.Entry<Long, Placer.Absences> now = Map.entry(entries.version(), absences());
    if (basis.equals(Optional.of(now))) {
      return;
    }
    basis = Optional.of(now);
    Entries seen = new Entries(entries);
    unanswered++;
    environment.survey(
        () -> Placer.next(seen, now.getValue(), new GroupJudge(environment::rules)), this::send);
  }

  private boolean isMoving(String name) {
    return entries.group(name).filter(group -> group.layout().moving()).isPresent();
  }

  /** The master refuses an order if its group has changed meanwhile. */
  private void send(List<Order.Place> orders) {
    unanswered--;
    pause.afterRound(
        clock.nanos(), entries.size(), orders.stream().map(order -> order.group().name()).toList());
    for (Order order : orders) {
      unanswered++;
      calls.master(HostMessage.Call.Kind.COMMAND, order, answer -> {
        unanswered--;
        Calls.decoded(answer, DataInputStream::readLong)
            .ifPresent(version -> awaitedVersion = Math.max(awaitedVersion, version));
        if (answer.status() == HostMessage.Answer.Status.UNKNOWN) {
          basis = Optional.empty();
        }
      });
    }
  }
}
