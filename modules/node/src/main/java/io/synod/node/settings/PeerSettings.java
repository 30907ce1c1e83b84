package io.synod.node.settings;

import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.StoreCheckMessage.RunningSettings;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The settings of the other members. Settings change only with a restart, so a node that starts
 * tells its own to each member until that member has answered with its own. This needs no leader
 * and no quorum. Loop thread only.
 */
public final class PeerSettings {
  /** A key with different values here and at a peer. */
  record Difference(String key, String own, NodeId peer, String theirs) {}

  private final ConfigurationSource configurations;
  private final NodeContext context;
  private final Formats formats;
  private final Predicate<NodeId> hears;
  private final Map<String, String> ownValues;
  private final Function<Boolean, RunningSettings> own;
  /** The last settings of each peer, which count also while it is down. */
  private final Map<NodeId, Map<String, String>> known = new TreeMap<>();
  private final Set<NodeId> answered = new TreeSet<>();
  private final Set<NodeId> ofEarlierRelease = new TreeSet<>();

  /** {@code own} makes the message with this node's settings, as a question or as an answer. */
  PeerSettings(NodeContext context, ConfigurationSource configurations, Formats formats,
      Predicate<NodeId> hears, Map<String, String> ownValues,
      Function<Boolean, RunningSettings> own) {
    this.ownValues = ownValues;
    this.configurations = configurations;
    this.context = context;
    this.formats = formats;
    this.hears = hears;
    this.own = own;
  }

  /** Tells those that the first {@link #repeat}, which follows at once, leaves out. */
  void start() {
    others().stream().filter(this::staysIdle).forEach(this::tell);
  }

  private boolean staysIdle(NodeId peer) {
    Configuration active = configurations.activeConfiguration();
    return active.isAuxiliary(peer) || active.isAuxiliary(context.self());
  }

  boolean haveAllAnswered() {
    return answered.containsAll(others());
  }

  /** Tells all members again. */
  void tellAll() {
    answered.clear();
    others().forEach(this::tell);
  }

  /** Called every second. Auxiliaries stay idle, unless they are in contact anyway. */
  void repeat() {
    for (NodeId peer : others()) {
      boolean idle = staysIdle(peer);
      // A late message of an earlier run would otherwise keep the common election going forever.
      if (!idle && differences(peer).stream().map(Difference::key)
          .anyMatch(NodeSettings.OF_ELECTION::contains)) {
        answered.remove(peer);
      }
      if (!idle || !answered.contains(peer) && !ofEarlierRelease.contains(peer)
          && hears.test(peer)) {
        tell(peer);
      }
    }
  }

  /** Keeps asking for the format, since the peer may go back to an earlier release. */
  void tell(NodeId peer) {
    if (formats.peerReads(peer, Feature.PEER_SETTINGS) && !answered.contains(peer)) {
      context.effects().sendNow(peer, own.apply(true));
    }
  }

  /** The peer has named the latest format that it reads. */
  void onFormat(NodeId from, int version) {
    if (!Feature.PEER_SETTINGS.isIn(version)) {
      known.remove(from);
      answered.remove(from);
      ofEarlierRelease.add(from);
    } else {
      ofEarlierRelease.remove(from);
      if (!answered.contains(from)) {
        tell(from);
      }
    }
  }

  void onMessage(NodeId from, RunningSettings theirs) {
    // Usually they are equal, and then a host's thousands of replicas need no copies.
    known.put(from, theirs.values().equals(ownValues) ? ownValues : theirs.values());
    ofEarlierRelease.remove(from);
    if (theirs.asks()) {
      context.effects().sendNow(from, own.apply(false));
    } else {
      answered.add(from);
    }
  }

  /** The settings of that node, if it has told them. */
  Optional<Map<String, String>> of(NodeId peer) {
    return Optional.ofNullable(known.get(peer));
  }

  /** The differences to all members. */
  List<Difference> differences() {
    List<Difference> all = new ArrayList<>();
    others().forEach(peer -> all.addAll(differences(peer)));
    return all;
  }

  /** A key that only one of the two nodes uses is no difference; the choice of the plugin is. */
  List<Difference> differences(NodeId peer) {
    Map<String, String> theirs = known.getOrDefault(peer, ownValues);
    if (theirs.equals(ownValues)) {
      return List.of();
    }
    Map<String, String> ours = own.apply(false).values();
    Configuration era = configurations.activeConfiguration();
    return NodeSettings.COMPARED.stream()
        .filter(key -> ours.containsKey(key) && theirs.containsKey(key))
        .map(key -> new Difference(key, NodeSettings.inEffect(key, ours.get(key), era), peer,
            NodeSettings.inEffect(key, theirs.get(key), era)))
        .filter(each -> !each.own().equals(each.theirs())).toList();
  }

  /** The members whose release tells no settings. */
  List<NodeId> ofEarlierRelease() {
    return others().stream().filter(ofEarlierRelease::contains).toList();
  }

  private List<NodeId> others() {
    List<NodeId> ids = new ArrayList<>();
    for (Member member : configurations.activeConfiguration().members()) {
      if (member.isProcess() && !member.id().equals(context.self())) {
        ids.add(member.id());
      }
    }
    return ids;
  }
}
