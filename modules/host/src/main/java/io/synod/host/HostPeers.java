package io.synod.host;

import io.synod.api.host.HostInfo;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import io.synod.host.directory.Entries;
import io.synod.host.directory.HostEntry;
import io.synod.host.replica.Condition;
import io.synod.host.replica.Liveness;
import io.synod.peers.liveness.AddressTurns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Exchanges heartbeats with the other hosts, and so knows how they are, for all groups. */
final class HostPeers {
  static final int BEATS_PER_TIMEOUT = 5;
  static final long NO_MASTER = -1;

  /** Hosts that are not in the directory yet, and so must be answered to get there. */
  private static final int MAX_STRANGERS = 256;

  private final HostContext context;
  private final Entries entries;
  private final BiConsumer<NodeId, HostMessage> network;
  private final long timeout;
  private final int run;
  private final SortedMap<NodeId, Peer> peers = new TreeMap<>();
  private Map<NodeId, PeerAddress> reached = new TreeMap<>();
  private long masterVersion = NO_MASTER;
  private boolean leadsMaster;
  private long tickedAt;
  private boolean counting;
  private Liveness liveness = Liveness.UNKNOWN;
  private Condition own = Condition.GOOD;
  private Consumer<Liveness> onChange = before -> {};

  /** A live host with a replica of the master. */
  record Master(NodeId host, long version, boolean leads) {}

  /** Times are nanoseconds in which this host ran: its own pause makes nobody look silent. */
  private static final class Peer {
    private final PeerCondition condition = new PeerCondition();
    private PeerAddress address;
    private HostMessage.Heartbeat last;
    private long silence;
  }

  HostPeers(HostContext context, Entries entries, BiConsumer<NodeId, HostMessage> network) {
    this.network = network;
    this.context = context;
    this.entries = entries;
    this.timeout = context.settings().nanos(HostSettings.TIMEOUT);
    this.run = context.random().nextInt();
    this.tickedAt = context.clock().nanos();
  }

  /** The listener gets what was believed before. */
  void onChange(Consumer<Liveness> listener) {
    onChange = listener;
  }

  int run() {
    return run;
  }

  Liveness liveness() {
    return liveness;
  }

  /** The directory may name other hosts or addresses. A heartbeat is newer than both. */
  void directoryChanged() {
    context.environment().joined(new ClusterId(entries.origin()));
    Map<NodeId, PeerAddress> named = new TreeMap<>(context.founders());
    named.keySet().removeIf(entries::isRemoved);
    entries.hosts().forEach(host -> named.put(host.name(), host.profile().address()));
    named.remove(context.self());
    peers.entrySet().removeIf(peer -> !named.containsKey(peer.getKey()) && isDown(peer.getValue()));
    named.forEach((name, address) -> {
      Peer peer = peers.computeIfAbsent(name, same -> new Peer());
      peer.address = peer.last == null || isDown(peer) ? address : peer.address;
    });
    publish();
  }

  /** Silence counts only behind what waits for the loop, because that may end it. */
  void tick() {
    if (!counting) {
      counting = true;
      context.environment().post(this::countSilence);
    }
    beat();
  }

  private void countSilence() {
    counting = false;
    long passed = Math.min(context.clock().nanos() - tickedAt, 2 * timeout / BEATS_PER_TIMEOUT);
    tickedAt = context.clock().nanos();
    peers.forEach((name, peer) -> {
      peer.silence += passed;
      peer.condition.passed(passed);
    });
    publish();
  }

  /** Tells the others at once what the own replica of the master is now. */
  void master(long version, boolean leads) {
    if (version != masterVersion || leads != leadsMaster) {
      masterVersion = version;
      leadsMaster = leads;
      beat();
    }
  }

  /** Tells the others at once how this host is now. */
  void condition(Condition now) {
    if (!now.equals(own)) {
      own = now;
      if (now.equals(Condition.GOOD)) {
        peers.keySet().forEach(this::sendBulletin);
      }
      beat();
      publish();
    }
  }

  private void sendBulletin(NodeId to) {
    network.accept(to, new Bulletin(run, own).message());
  }

  /** It counts when the rest of its heartbeat shows who has sent it. */
  void onBulletin(NodeId from, Bulletin bulletin) {
    Optional.ofNullable(peers.get(from)).ifPresent(peer -> peer.condition.onBulletin(bulletin));
  }

  private void beat() {
    peers.forEach(this::beat);
  }

  private void beat(NodeId name, Peer peer) {
    if (!own.equals(Condition.GOOD)) {
      sendBulletin(name);
    }
    network.accept(name, new HostMessage.Heartbeat(run, entries.origin(),
        context.profile().address().toString(), masterVersion, leadsMaster,
        peer.last != null && !isDown(peer)));
  }

  void onHeartbeat(NodeId from, HostMessage.Heartbeat beat) {
    Optional<PeerAddress> address = address(beat);
    if (address.isEmpty() || from.name().length() > HostEntry.Profile.MAX_NAME
        || from.equals(context.self())
        || !peers.containsKey(from) && peers.size() >= entries.hosts().size() + MAX_STRANGERS) {
      return;
    }
    Peer peer = peers.computeIfAbsent(from, name -> new Peer());
    boolean foreign = isForeign(beat);
    if (foreign && peer.last != null && !isDown(peer) && !address.get().equals(peer.address)) {
      return; // it has the name of a host that runs
    } else if (foreign && !isForeign(from)) {
      context.log().warn(aboutStranger(from, beat));
    }
    peer.address = address.get();
    boolean returns = peer.last == null || isDown(peer) || peer.last.run() != beat.run();
    if (returns && peer.last != null) {
      peer.condition.returned();
    }
    boolean same = !returns && peer.last.hearsYou() == beat.hearsYou();
    peer.last = beat;
    peer.silence = foreign ? Math.max(timeout, peer.silence) : 0;
    boolean hasNews = peer.condition.onHeartbeat(beat.run());
    if (!same || foreign || hasNews) {
      publish();
    }
    if (returns && !foreign) {
      beat(from, peer);
    }
  }

  private boolean isForeign(HostMessage.Heartbeat beat) {
    return beat.origin() != entries.origin()
        && new ClusterId(beat.origin()).contradicts(new ClusterId(entries.origin()));
  }

  /** Whether the last heartbeat of that host was of another cluster. */
  boolean isForeign(NodeId name) {
    Peer peer = peers.get(name);
    return peer != null && peer.last != null && isForeign(peer.last);
  }

  /**
   * Whether this host, or one that has called it, belongs to a cluster. A replica of the master has
   * the directory before its own host has copied it.
   */
  boolean knowsCluster() {
    return entries.origin() != 0 || peers.values().stream().anyMatch(
        peer -> peer.last != null && (peer.last.origin() != 0 || peer.last.masterVersion() > 0));
  }

  private static Optional<PeerAddress> address(HostMessage.Heartbeat beat) {
    try {
      return Optional.of(PeerAddress.parse(beat.address()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Another message, or a part of one, has arrived. Returns whether its sender belongs to this
   * cluster: the replicas of another master have the same numbers. A heartbeat says that only for
   * its own run, because the next one may have another directory.
   */
  boolean heard(NodeId from, Message message) {
    Peer peer = peers.get(from);
    if (peer == null || peer.last == null || isForeign(peer.last)
        || message instanceof HostMessage.Envelope envelope && envelope.run() != peer.last.run()) {
      return false;
    }
    if (!isDown(peer)) {
      peer.silence = 0;
    }
    return true;
  }

  /** The transport says that the process of that host has ended. */
  void onDown(NodeId name) {
    Peer peer = peers.get(name);
    if (peer != null) {
      peer.silence = Math.max(timeout, peer.silence);
      publish();
    }
  }

  private boolean isDown(Peer peer) {
    return peer.silence >= timeout;
  }

  private PeerAddress addressToCall(NodeId name, Peer peer) {
    return new AddressTurns(2 * timeout + context.environment().longestPause().toNanos())
        .after(peer.silence, peer.address, context.founders().getOrDefault(name, peer.address));
  }

  private void publish() {
    Map<NodeId, PeerAddress> addresses = new TreeMap<>();
    Map<NodeId, Liveness.Presence> hosts = new TreeMap<>();
    Map<NodeId, Condition> conditions = new TreeMap<>();
    conditions.put(context.self(), own);
    hosts.put(context.self(), new Liveness.Up(run, true, true));
    peers.forEach((name, peer) -> {
      addresses.put(name, addressToCall(name, peer));
      hosts.put(name, isDown(peer) ? new Liveness.Down() : peer.last == null
          ? new Liveness.Expected()
          : new Liveness.Up(peer.last.run(), peer.last.hearsYou(), peer.condition.isSteady()));
      if (!isDown(peer)) {
        conditions.put(name, peer.condition.current());
      }
    });
    if (!addresses.equals(reached)) {
      reached = addresses;
      context.environment().reach(addresses);
    }
    conditions.values().removeIf(Condition.GOOD::equals);
    Liveness before = liveness;
    Liveness now = new Liveness(hosts, conditions);
    if (!now.equals(before)) {
      hosts.forEach(this::logChange);
      now.live().forEach(name -> logSickness(name, now.conditionOf(name)));
      liveness = now;
      context.environment().publish(liveness);
      onChange.accept(before);
    }
  }

  private void logChange(NodeId name, Liveness.Presence now) {
    Liveness.Presence before = liveness.of(name);
    if (now instanceof Liveness.Down && before instanceof Liveness.Up) {
      context.log().warn("the host " + name + " is down");
    } else if (now instanceof Liveness.Up && !(before instanceof Liveness.Up)
        && !name.equals(context.self())) {
      context.log().info("the host " + name + " is up");
    }
  }

  /** Without the text of the other host, which could forge lines of the log. */
  private void logSickness(NodeId name, Condition now) {
    if (now.isSick() != liveness.conditionOf(name).isSick()) {
      context.log().info("the host " + name + (now.isSick()
          ? " is avoided because of its disk or heap; see 'synod hosts list'"
          : " is no longer avoided"));
    }
  }

  /** Those that have been down for at least so long. */
  Set<NodeId> downFor(long nanos) {
    return peers.keySet().stream().filter(name -> peers.get(name).silence - timeout >= nanos)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Those that have been sick, and are not steady yet. */
  List<NodeId> recovering() {
    return peers.keySet().stream().filter(name -> peers.get(name).condition.isRecovering())
        .toList();
  }

  /** This host first, if it is one. */
  List<Master> masters() {
    List<Master> masters = new ArrayList<>();
    masters.add(new Master(context.self(), masterVersion, leadsMaster));
    peers.forEach((name, peer) -> {
      if (peer.last != null && !isDown(peer) && peer.last.hearsYou()) {
        masters.add(new Master(name, peer.last.masterVersion(), peer.last.leadsMaster()));
      }
    });
    masters.removeIf(master -> master.version() == NO_MASTER);
    return masters;
  }

  boolean leadsMaster() {
    return leadsMaster;
  }

  /** The hosts of other clusters that have called, each with what to do. */
  List<String> strangers() {
    return peers.keySet().stream().filter(this::isForeign)
        .map(name -> aboutStranger(name, peers.get(name).last)).toList();
  }

  private String aboutStranger(NodeId name, HostMessage.Heartbeat beat) {
    return new ClusterId(beat.origin())
        .describeStranger(name.name(), context.self().name(), new ClusterId(entries.origin()))
        + ", so they ignore each other. Start the wrong one with its own directory, or with an"
        + " empty one";
  }

  List<HostInfo> infos() {
    return entries.hosts().stream().map(host -> new HostInfo(host.name(), host.profile().address(),
        host.profile().zone(), host.profile().ownLabels(),
        liveness.of(host.name()) instanceof Liveness.Up, host.duty() == HostEntry.Duty.DRAINING,
        entries.loads().copies(host.name()), entries.loads().leaders(host.name()),
        liveness.conditionOf(host.name()).health())).toList();
  }
}
