package io.synod.replication.log;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.model.ClusterId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.retransmission.Schedule;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Raises the version of the log format once all members support a later one. Until then, entries
 * of later kinds are not accepted from peers and have no effect. So replicas with two releases have
 * the same state while a cluster is updated node by node. The leader then also draws the id of the
 * cluster, if it has none.
 *
 * <p>New messages, and new records at passive acceptors, wait for the same version. Therefore
 * auxiliary processes count too, although they apply no entry. Loop thread only.
 */
public final class LogFormatUpgrade implements Formats {
  /** The versions up to this one add entries only, so an auxiliary need not support them. */
  private static final int ENTRIES_ONLY = 2;

  private final NodeContext context;
  private final Supplier<KnownConfigurations> eras;
  private final TotalOrderBroadcast broadcast;
  private final IntSupplier format;
  private final Supplier<ClusterId> cluster;
  private final int supported;
  private final PeerFormats versions;
  private boolean led;

  /**
   * For a node that can read formats up to {@code supported}.
   *
   * @param eras the configurations, of which the active one and later ones count
   * @param format the version in the log
   * @param cluster the id in the log
   */
  public LogFormatUpgrade(
      NodeContext context, Supplier<KnownConfigurations> eras, TotalOrderBroadcast broadcast,
      IntSupplier format, Supplier<ClusterId> cluster, int supported) {
    this.context = context;
    this.eras = eras;
    this.broadcast = broadcast;
    this.format = format;
    this.cluster = cluster;
    this.supported = supported;
    this.versions = new PeerFormats(context, supported);
  }

  @Override
  public boolean logHas(Feature feature) {
    return feature.isIn(format.getAsInt());
  }

  @Override
  public boolean peerReads(NodeId peer, Feature feature) {
    if (logHas(feature) || peer.equals(context.self())) {
      return true;
    }
    versions.ask(peer);
    return feature.isIn(versions.of(peer));
  }

  /** Whether that peer has said that it lacks the feature. Asks it if necessary. */
  public boolean peerLacks(NodeId peer, Feature feature) {
    return !peerReads(peer, feature) && versions.of(peer) > 0;
  }

  public void start() {
    Schedule.RAISE_FORMAT.repeat(context.timers(), this::tryToRaise);
  }

  /** A new leader does not wait for the timer, so that a new cluster begins with today's rules. */
  public void endOfTurn() {
    if (led != broadcast.leading()) {
      led = !led;
      tryToRaise();
    }
  }

  private void tryToRaise() {
    if (!broadcast.leading()) {
      return;
    }
    int coming = format.getAsInt();
    if (coming < supported) {
      ask();
      coming = Math.max(coming, raise());
    }
    if (Feature.CLUSTER_ID.isIn(coming) && !cluster.get().isKnown()) {
      broadcast.broadcast(LogEntry.cluster(ClusterId.random(context.random())));
    }
  }

  /** Auxiliaries stay idle until only their answers are missing. */
  private void ask() {
    boolean replicasAgree = others().filter(member -> member.role().learns())
        .allMatch(member -> versions.of(member.id()) > ENTRIES_ONLY);
    others().filter(member -> member.role().learns() || replicasAgree && supported > ENTRIES_ONLY)
        .forEach(member -> versions.ask(member.id()));
  }

  /** What a member supports without being asked. */
  private static int leastOf(Member member) {
    return member.role().learns() ? 0 : ENTRIES_ONLY;
  }

  private Stream<Member> others() {
    KnownConfigurations known = eras.get();
    return new TreeMap<>(known.configurations()).tailMap(known.active()).values().stream()
        .flatMap(configuration -> configuration.members().stream())
        .filter(member -> member.isProcess() && !member.id().equals(context.self()));
  }

  /** Returns the version that all members support. */
  private int raise() {
    int common = others()
        .mapToInt(member -> Math.max(leastOf(member), versions.of(member.id())))
        .reduce(supported, Math::min);
    if (common > format.getAsInt()) {
      broadcast.broadcast(LogEntry.format(common));
    }
    return common;
  }

  public void onMessage(NodeId from, LogFormat message) {
    versions.onMessage(from, message);
    if (!message.asks()) {
      tryToRaise();
    }
  }
}
