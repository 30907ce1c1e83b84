package io.synod.abd;

import io.synod.api.message.Message;
import io.synod.api.message.StoreCheckMessage.CompareSettings;
import io.synod.api.message.StoreCheckMessage.SettingsEqual;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.retransmission.LinkWatch;
import io.synod.retransmission.Retransmission;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Warns if another node has other members, other quorums or another writer: reads could then miss
 * writes. A node that starts tells its values to each peer until that one has the same. Loop thread
 * only.
 */
final class AbdSettingsCheck {
  private static final long RESEND_NANOS = Duration.ofMillis(500).toNanos();
  private static final long RESEND_MAX_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long INTRODUCE_NANOS = Duration.ofMillis(100).toNanos();
  private static final int MAX_SHOWN_LENGTH = 200;

  private final NodeContext context;
  private final SortedMap<String, String> own = new TreeMap<>();
  private final Set<NodeId> unconfirmed = new TreeSet<>();
  private final Set<NodeId> comparing = new TreeSet<>();
  private final Map<NodeId, String> warned = new TreeMap<>();
  private final Map<NodeId, Long> introducedNanos = new TreeMap<>();
  private final Retransmission resend;

  AbdSettingsCheck(NodeContext context) {
    this.context = context;
    this.resend = new Retransmission(
        context.timers(), context.clock(), RESEND_NANOS, RESEND_MAX_NANOS, this::tell);
    Configuration members = context.initialConfiguration();
    own.put("synod.members",
        members.ids().stream().map(NodeId::name).collect(Collectors.joining(",")));
    own.put("synod.quorum", members.quorum());
    own.put(AbdSettings.WRITER.key(), context.settings().get(AbdSettings.WRITER));
  }

  void start() {
    unconfirmed.addAll(context.initialConfiguration().ids());
    unconfirmed.remove(context.self());
    resend.start();
  }

  private void tell() {
    unconfirmed.forEach(peer -> context.effects().sendNow(peer, new CompareSettings(own)));
    if (unconfirmed.isEmpty()) {
      resend.stop();
    }
  }

  /**
   * Sends the settings ahead of a large value. {@link LinkWatch} stops retransmissions only if both
   * nodes know that the other {@link #takesPart}, which they learn from the settings. The peer may
   * have missed them or restarted, and settings sent later would wait behind the value.
   */
  void beforeSending(NodeId peer, long bytes) {
    if (bytes < LinkWatch.LARGE_BYTES || peer.equals(context.self())) {
      return;
    }
    long now = context.clock().nanos();
    Long last = introducedNanos.get(peer);
    if (last == null || now - last >= INTRODUCE_NANOS) {
      introducedNanos.put(peer, now);
      context.effects().sendNow(peer, new CompareSettings(own));
    }
  }

  void onMessage(NodeId from, Message message) {
    if (message instanceof SettingsEqual) {
      comparing.add(from);
      unconfirmed.remove(from);
    } else if (message instanceof CompareSettings theirs) {
      comparing.add(from);
      compare(from, theirs.values());
    }
  }

  /** Whether that peer compares settings. An earlier release does not, and reads no new message. */
  boolean takesPart(NodeId peer) {
    return comparing.contains(peer);
  }

  private void compare(NodeId peer, Map<String, String> theirs) {
    String differences = own.keySet().stream().filter(key -> !own.get(key).equals(theirs.get(key)))
        .map(key -> key + " is '" + own.get(key) + "' at " + context.self() + " and '"
            + shown(theirs.getOrDefault(key, "")) + "' at " + peer)
        .collect(Collectors.joining("; "));
    if (differences.isEmpty()) {
      warned.remove(peer);
      context.effects().sendNow(peer, new SettingsEqual());
    } else if (!differences.equals(warned.put(peer, differences))) {
      context.log().warn("the members have different settings: " + differences
          + ". Reads may miss writes: restart each member with the same values");
      context.effects().sendNow(peer, new CompareSettings(own));
    }
  }

  private static String shown(String value) {
    return value.substring(0, Math.min(value.length(), MAX_SHOWN_LENGTH))
        .replaceAll("\\p{Cc}", "?");
  }
}
