package io.synod.replication.log;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.format.Feature;
import io.synod.api.format.LevelSettings;
import io.synod.api.message.ReplicationMessage.AllowedLevel;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.model.ClusterId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Schedule;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Raises the format of the log, which is its level, while this node leads. Until then, entries of
 * later kinds are not accepted from peers and have no effect, so replicas of two releases have the
 * same state. The leader also draws the id of the cluster, once the level has one.
 *
 * <ul>
 * <li>A group of hosts rises to the level of its hosts.
 * <li>A new log rises to the highest level that all members can run. It is recognized by format 1:
 *     each release to which a cluster could return leaves that format at once.
 * <li>Any other log rises as far as all members allow, or as an operator asks.
 * </ul>
 *
 * <p>New messages, and new records at passive acceptors, wait for the same level. Therefore
 * auxiliary processes count too, although they apply no entry. Loop thread only.
 */
public final class LogFormatUpgrade {
  private final NodeContext context;
  private final Supplier<KnownConfigurations> eras;
  private final TotalOrderBroadcast broadcast;
  private final Log log;
  private final PeerFormats peers;
  private Optional<Integer> hostsLevel;
  private boolean couldRaise;

  /** The log, as far as this node has applied it. */
  public interface Log {
    int format();

    ClusterId cluster();

    /** At a leader: whether that includes all that earlier leaders may have decided. */
    boolean isComplete();
  }

  /** {@code hostsLevel} is empty unless this node is a replica in a host. */
  public LogFormatUpgrade(NodeContext context, Supplier<KnownConfigurations> eras,
      TotalOrderBroadcast broadcast, Log log, PeerFormats peers, Optional<Integer> hostsLevel) {
    this.context = context;
    this.eras = eras;
    this.broadcast = broadcast;
    this.log = log;
    this.peers = peers;
    this.hostsLevel = hostsLevel;
  }

  public void start() {
    Schedule.RAISE_FORMAT.repeat(context.timers(), this::tryToRaise);
  }

  /** A new leader does not wait for the timer, so that a new cluster begins with today's rules. */
  public void endOfTurn() {
    if (couldRaise != canRaise()) {
      couldRaise = !couldRaise;
      tryToRaise();
    }
  }

  /** A leader that is still applying the log must not take it for a new one. */
  private boolean canRaise() {
    return broadcast.leading()
        && (couldRaise || log.format() > Feature.NEW_LOG || isInHost() || log.isComplete());
  }

  public boolean isInHost() {
    return hostsLevel.isPresent();
  }

  /** The hosts of this group have that level. */
  public void onHostsLevel(int level) {
    if (level > hostsLevel.orElseThrow()) {
      hostsLevel = Optional.of(level);
      tryToRaise();
    }
  }

  /** An operator wants that level. Nothing is kept: the request is repeated while it holds. */
  public void onRequest(int level) {
    int wanted = Math.min(level, Feature.HIGHEST_LEVEL);
    if (broadcast.leading() && !isInHost() && agreed(wanted, peers::highestOf) == wanted) {
      raise(wanted);
    }
  }

  public void onMessage(NodeId from, LogFormat message) {
    peers.onFormat(from, message);
    if (!message.asks() && !isInHost()) {
      if (canRaise() && log.format() > Feature.NEW_LOG && log.format() < peers.allowedHere()) {
        peers.askAllowed(from);
      }
      tryToRaise();
    }
  }

  public void onMessage(NodeId from, AllowedLevel message) {
    peers.onAllowed(from, message);
    tryToRaise();
  }

  private void tryToRaise() {
    if (canRaise()) {
      raise(hostsLevel.orElseGet(this::withoutOperator));
    }
  }

  private int withoutOperator() {
    return log.format() == Feature.NEW_LOG
        ? agreed(context.settings().get(LevelSettings.FIRST_LEVEL), peers::highestOf)
        : agreed(peers.allowedHere(), peers::allowedBy);
  }

  /**
   * The lowest of the own level and those of the others. Asks them only while the log could rise,
   * and auxiliaries last, so that a cluster which stays at its level stays quiet.
   */
  private int agreed(int own, ToIntFunction<NodeId> ofPeer) {
    return lowest(lowest(own, ofPeer, Role::learns), ofPeer, role -> !role.learns());
  }

  private int lowest(int limit, ToIntFunction<NodeId> ofPeer, Predicate<Role> roles) {
    if (limit <= log.format()) {
      return limit;
    }
    List<NodeId> asked = processes().filter(member -> roles.test(member.role())).map(Member::id)
        .filter(id -> !id.equals(context.self())).toList();
    asked.forEach(peers::ask);
    return asked.stream().mapToInt(ofPeer).reduce(limit, Math::min);
  }

  /** Those of the active era and of later ones; a member of several appears several times. */
  public Stream<Member> processes() {
    KnownConfigurations known = eras.get();
    return new TreeMap<>(known.configurations()).tailMap(known.active()).values().stream()
        .flatMap(configuration -> configuration.members().stream()).filter(Member::isProcess);
  }

  private void raise(int level) {
    if (level > log.format()) {
      broadcast.broadcast(LogEntry.format(level));
    }
    if (Feature.CLUSTER_ID.isIn(Math.max(level, log.format())) && !log.cluster().isKnown()) {
      broadcast.broadcast(LogEntry.cluster(ClusterId.random(context.random())));
    }
  }
}
