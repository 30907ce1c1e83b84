package io.synod.host;

import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.replica.Liveness;
import io.synod.peers.timing.Durations;
import io.synod.reconfig.ChangeSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Keeps an empty host from founding a second cluster. The id of a cluster of hosts is the origin of
 * its directory, which each heartbeat shows. A founder starts the master only if no such heartbeat
 * has come; otherwise it copies the directory, and joins like any host that has lost its disk.
 *
 * <p>If the others were down, a single founder has made a second cluster. It gives way when they
 * call it. A host that calls only because of its file must not stop it, so that host also tells
 * which address it has stored for the name, if any.
 */
final class Bootstrap {
  private final HostContext context;
  private final HostRecords records;
  private final HostPeers peers;
  private final long listensUntil;
  private final Map<NodeId, Caller> callers = new TreeMap<>();
  /** It stays until a restart: that the others are down again does not make this host right. */
  private Optional<String> conflict = Optional.empty();

  /** One run of a host of another cluster. */
  private static final class Caller {
    private final HostMessage.Heartbeat first;
    private final long since;
    private long beats;
    /** The address that it has stored for this name, if it tells one; "" for none. */
    private Optional<String> stored = Optional.empty();

    Caller(HostMessage.Heartbeat first, long since) {
      this.first = first;
      this.since = since;
    }
  }

  Bootstrap(HostContext context, HostRecords records, HostPeers peers) {
    this.context = context;
    this.records = records;
    this.peers = peers;
    long beat = context.settings().nanos(HostSettings.TIMEOUT) / HostPeers.BEATS_PER_TIMEOUT;
    this.listensUntil =
        context.clock().nanos() + context.environment().longestPause().toNanos() + 2 * beat;
  }

  /**
   * Whether a replica of that group may start now.
   *
   * @throws HostStoppedException if it would found the master for a second time
   */
  boolean allows(GroupEntry group) {
    if (hasForgottenFounding(group)) {
      throw new HostStoppedException("the directory of " + context.self() + " was rolled back to"
          + " before it bootstrapped the cluster. Start the host with its latest directory, or with"
          + " an empty one", null);
    }
    boolean founds = group.version() == 0 && records.created().isEmpty();
    return conflict.isEmpty() && (!founds || mayFound());
  }

  /** Several founders would refuse each other's second stores. A single one has nobody to ask. */
  private boolean hasForgottenFounding(GroupEntry group) {
    return group.isMaster() && group.version() > 0 && group.founders().size() == 1
        && group.layout().all().stream()
            .anyMatch(copy -> copy.number() == group.founders().get(0).number()
                && copy.store() == context.profile().store()
                && !records.created().containsKey(copy.number()));
  }

  private boolean mayFound() {
    return context.settings().get(ChangeSettings.BOOTSTRAP) && !peers.knowsCluster()
        && context.clock().nanos() - listensUntil >= 0;
  }

  /** Goes with each round of heartbeats to the hosts that may be of another cluster. */
  void tellStoredAddresses(BiConsumer<NodeId, HostMessage> network) {
    peers.liveness().hosts().forEach((name, presence) -> {
      Optional<PeerAddress> stored =
          records.entries().host(name).map(host -> host.profile().address());
      if (records.entries().origin() != 0 && !(presence instanceof Liveness.Up)
          && stored.filter(at -> at.equals(context.founders().getOrDefault(name, at))).isEmpty()) {
        network.accept(name, Calls.answer(Calls.UNASKED, HostMessage.Answer.Status.REFUSED,
            stored.map(PeerAddress::toString).orElse("")));
      }
    });
  }

  /** A message, other than a heartbeat, of a host that is not known to be of this cluster. */
  void onStranger(NodeId from, Message message) {
    if (message instanceof HostMessage.Answer told && told.number() == Calls.UNASKED
        && told.status() == HostMessage.Answer.Status.REFUSED && callers.containsKey(from)) {
      callers.get(from).stored = Optional.of(Calls.reason(told));
    }
  }

  /** Called after each heartbeat; returns true once, when the replicas must stop. */
  boolean findsConflict(NodeId caller, HostMessage.Heartbeat beat) {
    if (conflict.isPresent() || !peers.isForeign(caller) || !records.entries().hosts().stream()
        .map(HostEntry::name).toList().equals(List.of(context.self()))) {
      return false;
    }
    callers.keySet().removeIf(name -> !peers.isForeign(name));
    callers.compute(caller, (name, known) -> known != null && known.first.run() == beat.run()
        ? known : new Caller(beat, context.clock().nanos())).beats++;
    conflict = asNewcomer(caller).or(() -> asEmptiedFounder(caller));
    conflict.ifPresent(context.log()::warn);
    return conflict.isPresent();
  }

  /** Its file names more hosts of that cluster than of its own. */
  private Optional<String> asNewcomer(NodeId caller) {
    NodeId self = context.self();
    long named = context.founders().keySet().stream().filter(name -> callers.containsKey(name)
        && callers.get(name).first.origin() == callers.get(caller).first.origin()
        && !records.entries().isRemoved(name)).count();
    return named <= (context.founders().containsKey(self) ? 1 : 0) ? Optional.empty()
        : Optional.of(self + " is a cluster by itself, but its synod.members leads to " + caller
            + " of another cluster with the same name, so it serves nothing. To join that cluster,"
            + " start it with an empty directory. To keep its data, name only " + self
            + " in synod.members, and restart it");
  }

  /** It has had the time to say otherwise. A founder on a new machine has another address. */
  private boolean meansThisHost(Caller caller) {
    String own = context.profile().address().toString();
    String stored = caller.stored.orElse(own);
    long patience =
        stored.equals(own) ? context.settings().nanos(HostSettings.TIMEOUT) : Durations.SELDOM;
    return !stored.isEmpty() && caller.beats >= HostPeers.BEATS_PER_TIMEOUT
        && context.clock().nanos() - caller.since >= patience;
  }

  private Optional<String> asEmptiedFounder(NodeId caller) {
    NodeId self = context.self();
    if (!context.settings().get(ChangeSettings.BOOTSTRAP) || context.founders().size() > 1
        || !meansThisHost(callers.get(caller))) {
      return Optional.empty();
    }
    return Optional.of(self + " is a cluster by itself, but " + caller + " of another cluster"
        + " with the same name calls it. Probably " + self + " has lost its disk and bootstrapped a"
        + " second cluster, so it serves nothing. If so, stop it, move its directory away, and"
        + " start it with " + ChangeSettings.BOOTSTRAP.key() + " = false. If " + self
        + " has the right data, stop " + caller + " and restart " + self);
  }

  Optional<String> problem() {
    boolean waits = !context.settings().get(ChangeSettings.BOOTSTRAP) && !peers.knowsCluster()
        && records.created().isEmpty() && context.founders().containsKey(context.self());
    return waits ? Optional.of(ChangeSettings.bootstrapForbidden(context.self())) : conflict;
  }
}
