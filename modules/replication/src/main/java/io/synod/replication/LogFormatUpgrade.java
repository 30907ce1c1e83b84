package io.synod.replication;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Raises the version of the log format once all members support a later one. Until then, entries
 * of later kinds are not accepted from peers and have no effect. So replicas with two releases have
 * the same state while a cluster is updated node by node.
 *
 * <p>New messages, and new records at passive acceptors, wait for the same version. Therefore
 * auxiliary processes count too, although they apply no entry. Loop thread only.
 */
public final class LogFormatUpgrade {
  /**
   * The latest version that this release can read; each new kind of entry needs the next one.
   * Version 2 added commands of the key-value service (GETDEL and others), and
   * entries for commands that are too large.
   */
  public static final int SUPPORTED = 2;

  /** The versions up to this one add entries only, so an auxiliary need not support them. */
  private static final int ENTRIES_ONLY = 2;
  private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

  private final NodeContext context;
  private final Supplier<KnownConfigurations> eras;
  private final TotalOrderBroadcast broadcast;
  private final IntSupplier format;
  private final int supported;
  private final Map<NodeId, Integer> versions = new TreeMap<>();

  /**
   * For a node that can read formats up to {@code supported}.
   *
   * @param eras the configurations, of which the active one and later ones count
   * @param format the version in the log
   */
  public LogFormatUpgrade(
      NodeContext context, Supplier<KnownConfigurations> eras, TotalOrderBroadcast broadcast,
      IntSupplier format, int supported) {
    this.context = context;
    this.eras = eras;
    this.broadcast = broadcast;
    this.format = format;
    this.supported = supported;
  }

  public void start() {
    context.timers().after(CHECK_NANOS, this::check);
  }

  private void check() {
    if (!broadcast.leading()) {
      versions.clear(); // nodes may be restarted with another release before this one leads again
    } else if (format.getAsInt() < supported) {
      ask();
      raise();
    }
    start();
  }

  private void ask() {
    others().filter(member -> leastOf(member) < supported).map(Member::id).distinct()
        .forEach(id -> context.effects().sendNow(id, new LogFormat(supported, true)));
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

  private void raise() {
    int common = others()
        .mapToInt(member -> Math.max(leastOf(member), versions.getOrDefault(member.id(), 0)))
        .reduce(supported, Math::min);
    if (common > format.getAsInt()) {
      broadcast.broadcast(LogEntry.format(common));
    }
  }

  public void onMessage(NodeId from, LogFormat message) {
    versions.put(from, message.version());
    if (message.asks()) {
      context.effects().sendNow(from, new LogFormat(supported, false));
    } else if (broadcast.leading()) {
      raise();
    }
  }
}
