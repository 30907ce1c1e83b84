package io.synod.host;

import io.synod.api.message.HostMessage;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.transport.NameClash;
import io.synod.host.directory.Entries;
import io.synod.host.replica.Liveness;
import io.synod.peers.timing.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Keeps a name with the host that runs under it. The transport refuses a second process if it can
 * tell the two apart, and that process then stops. A heartbeat from another address is also dropped
 * here, because it would draw the calls for the running host to that address.
 */
final class HostNames {
  private final HostContext context;
  private final Entries entries;
  private final long timeout;
  private final long patience;
  private final Map<NodeId, Holder> holders = new TreeMap<>();
  private List<String> warnings = List.of();
  private Optional<Refusal> refusal = Optional.empty();

  private static final class Holder {
    private String address;
    private long until;
    /** Whether another address has spoken since the last heartbeat. It may be a move. */
    private boolean contested;
    private OptionalLong outlastedRivalAt = OptionalLong.empty();
  }

  private record Refusal(NodeId by, String why, long since) {}

  HostNames(HostContext context, Entries entries) {
    this.context = context;
    this.entries = entries;
    this.timeout = context.settings().nanos(HostSettings.TIMEOUT);
    this.patience = Math.max(Durations.PATIENCE, 2 * context.environment().idleTimeout().toNanos());
  }

  /** A newcomer may be the first to find this host after its start. */
  void start() {
    entries.hosts().forEach(host -> hold(host.name(), host.profile().address().toString(),
        timeout + context.environment().longestPause().toNanos()));
  }

  /** Whether the host may handle that heartbeat. */
  boolean admits(NodeId from, HostMessage.Heartbeat beat) {
    if (entries.host(from).isEmpty()
        || new ClusterId(beat.origin()).contradicts(new ClusterId(entries.origin()))) {
      return true;
    }
    long now = context.clock().nanos();
    Holder holder = holders.get(from);
    if (holder != null && holder.address.equals(beat.address())) {
      holder.outlastedRivalAt = holder.contested ? OptionalLong.of(now) : holder.outlastedRivalAt;
    } else if (holder != null && now - holder.until < 0) {
      holder.contested = true;
      return false;
    }
    hold(from, beat.address(), timeout);
    return true;
  }

  private void hold(NodeId name, String address, long nanos) {
    Holder holder = holders.computeIfAbsent(name, same -> new Holder());
    holder.address = address;
    holder.until = context.clock().nanos() + nanos;
    holder.contested = false;
  }

  /**
   * Called regularly. A host that the master has confirmed is not the newcomer.
   *
   * @throws HostStoppedException if it is refused for longer than a dead connection lasts
   */
  void check(Liveness liveness, boolean hasJoined) {
    long now = context.clock().nanos();
    List<String> found = new ArrayList<>();
    refusal =
        refusal.filter(last -> !hasJoined && !(liveness.of(last.by()) instanceof Liveness.Up));
    for (NodeId peer : liveness.hosts().keySet()) {
      Optional<NameClash> clash = hasRival(peer, now)
          ? Optional.of(NameClash.PEERS_NAME) : context.environment().nameClash(peer);
      if (clash.isEmpty()) {
        continue;
      }
      String why = clash.get().seenBy(context.self(), peer);
      if (clash.get() == NameClash.PEERS_NAME || hasJoined) {
        found.add(why);
      } else {
        refusal = Optional.of(new Refusal(peer, why, refusal.map(Refusal::since).orElse(now)));
        if (now - refusal.get().since() >= patience) {
          throw new HostStoppedException(why, null);
        }
      }
    }
    found.stream().filter(text -> !warnings.contains(text)).forEach(context.log()::warn);
    warnings = found;
  }

  private boolean hasRival(NodeId name, long now) {
    return holders.containsKey(name) && holders.get(name).outlastedRivalAt.stream()
        .anyMatch(at -> now - at < Durations.PATIENCE);
  }

  Optional<String> problem() {
    return refusal.map(Refusal::why);
  }

  /** About second processes. */
  List<String> warnings() {
    return warnings;
  }
}
