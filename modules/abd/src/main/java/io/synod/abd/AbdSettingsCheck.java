package io.synod.abd;

import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.StoreCheckMessage.CompareSettings;
import io.synod.api.message.StoreCheckMessage.SettingsEqual;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.SitePath;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.liveness.LinkWatch;
import io.synod.peers.retransmission.Retransmission;
import io.synod.peers.timing.Durations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps out nodes with other members, other quorums or another store than their first: with them,
 * reads could miss writes. This only drops messages, which the algorithm tolerates. A node that
 * starts tells its values to each peer until that one has the same. Loop thread only.
 */
final class AbdSettingsCheck {
  private static final long RESEND_NANOS = 5 * Durations.RESEND;
  private static final long RESEND_MAX_NANOS = Durations.PATIENCE;
  private static final int MAX_SHOWN_LENGTH = 200;
  private static final String MEMBERS = "synod.members";
  private static final String QUORUM = "synod.quorum";
  private static final String NEW_CLUSTER = "copy the registers into a new cluster";

  private final NodeContext context;
  private final SortedMap<String, String> own = new TreeMap<>();
  private final AbdStoredSettings stored;
  private final Set<NodeId> unconfirmed = new TreeSet<>();
  private final Set<NodeId> comparing = new TreeSet<>();
  private final Set<NodeId> excluded = new TreeSet<>();
  /** The peers that have passed a comparison, and have not shown the id of the cluster since. */
  private final Set<NodeId> recognized = new TreeSet<>();
  private final Map<NodeId, String> warned = new TreeMap<>();
  private final Map<NodeId, Long> introducedNanos = new TreeMap<>();
  private final Retransmission resend;
  private boolean writerDisputed;
  private ClusterId cluster = ClusterId.NONE;

  AbdSettingsCheck(NodeContext context, AbdStoredSettings stored) {
    this.stored = stored;
    this.context = context;
    this.resend = new Retransmission(
        context.timers(), context.clock(), RESEND_NANOS, RESEND_MAX_NANOS, this::tellUnconfirmed);
    Configuration members = context.initialConfiguration();
    own.put(MEMBERS, members.members().stream()
        .map(member -> SitePath.prefix(member.site()) + member.id())
        .collect(Collectors.joining(",")));
    own.put(QUORUM, members.quorum());
    own.put(AbdSettings.WRITER.key(), context.settings().get(AbdSettings.WRITER));
  }

  /** Throws if the values of the store were written with other settings. */
  void start(boolean hasValues) {
    if (hasValues) {
      own.forEach(this::refuseChange);
    }
    recordStore(context.self(), context.incarnation().toString());
    unconfirmed.addAll(context.initialConfiguration().ids());
    unconfirmed.remove(context.self());
    recordIfAgreed();
    resend.start();
    tellUnconfirmed();
  }

  private void refuseChange(String key, String value) {
    // Writers that read first do not depend on who has written before.
    boolean harmless = key.equals(AbdSettings.WRITER.key()) && value.isEmpty();
    String before = stored.get(key).orElse(value);
    if (!before.equals(value) && !harmless) {
      throw new IllegalStateException("the registers of " + context.self() + " were written with "
          + key + " = '" + before + "', so with '" + value + "' reads could miss writes. They are"
          + " unchanged: start with the former value. For another one, " + NEW_CLUSTER);
    }
  }

  /** Wrong values must not be recorded, because they would refuse the right ones. */
  private void recordIfAgreed() {
    if (2 * unconfirmed.size() < context.initialConfiguration().ids().size()) {
      own.forEach(stored::put);
    }
  }

  /**
   * There is no log that could decide an id, but the members never change. So the id follows from
   * all their stores. An earlier release names no store, so no node gets a label too early.
   */
  private void recordStore(NodeId member, String store) {
    stored.put(storeKey(member), store);
    List<Optional<String>> all =
        context.initialConfiguration().ids().stream().map(id -> stored.get(storeKey(id))).toList();
    if (all.stream().allMatch(Optional::isPresent)) {
      cluster = new ClusterId(all.stream().flatMapToInt(text -> text.orElseThrow().chars())
          .asLongStream().reduce(0, (hash, digit) -> 31 * hash + digit) | 1);
    }
  }

  ClusterId cluster() {
    return cluster;
  }

  private static String storeKey(NodeId id) {
    return "store." + id;
  }

  /** With the stores of both nodes, as this one knows them. Earlier releases ignore those. */
  private void tell(NodeId peer) {
    SortedMap<String, String> values = new TreeMap<>(own);
    for (String key : List.of(storeKey(context.self()), storeKey(peer))) {
      stored.get(key).ifPresent(store -> values.put(key, store));
    }
    context.effects().sendNow(peer, new CompareSettings(values));
  }

  private void tellUnconfirmed() {
    unconfirmed.forEach(this::tell);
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
    if (last == null || now - last >= Durations.RESEND) {
      introducedNanos.put(peer, now);
      tell(peer);
    }
  }

  void onMessage(NodeId from, Message message) {
    if (message instanceof SettingsEqual) {
      comparing.add(from);
      unconfirmed.remove(from);
      recognized.add(from);
      recordIfAgreed();
    } else if (message instanceof CompareSettings theirs) {
      comparing.add(from);
      compare(from, theirs.values());
    }
  }

  /** Whether that peer compares settings. An earlier release does not, and reads no new message. */
  boolean takesPart(NodeId peer) {
    return comparing.contains(peer);
  }

  /** Whether that request or answer is taken. One with another label needs a comparison first. */
  boolean admits(NodeId peer, Message message) {
    if (!(message instanceof Labeled labeled) || labeled.cluster().equals(cluster)) {
      if (cluster.isKnown()) {
        recognized.remove(peer);
      }
    } else if (!recognized.contains(peer)) {
      if (unconfirmed.add(peer)) {
        resend.start();
      }
      return false;
    }
    return !excluded.contains(peer);
  }

  /** Whether a peer has named another writer or none since the start, so that it may write. */
  boolean isWriterDisputed() {
    return writerDisputed;
  }

  private void compare(NodeId peer, Map<String, String> theirs) {
    Optional<String> ownLoss = lostStore(context.self(), theirs);
    // A store that a majority has accepted does not stop at the word of one peer.
    if (ownLoss.isPresent() && stored.get(MEMBERS).isEmpty()) {
      throw new IllegalStateException(ownLoss.get());
    }
    Optional<String> loss = lostStore(peer, theirs).or(() -> ownLoss);
    writerDisputed |= differs(AbdSettings.WRITER.key(), theirs);
    if (loss.isPresent() || differs(MEMBERS, theirs) || differs(QUORUM, theirs)) {
      excluded.add(peer);
    } else {
      excluded.remove(peer);
      recognized.add(peer);
    }
    Optional<String> reason = loss.or(() -> differences(peer, theirs));
    if (reason.isEmpty()) {
      warned.remove(peer);
      if (theirs.containsKey(storeKey(peer)) && stored.get(storeKey(peer)).isEmpty()
          && context.initialConfiguration().member(peer).isPresent()) {
        recordStore(peer, shown(theirs.get(storeKey(peer))));
        tell(peer); // it was probably not up when this node started
      }
      context.effects().sendNow(peer, new SettingsEqual());
    } else if (!reason.get().equals(warned.put(peer, reason.get()))) {
      context.log().warn(
          (excluded.contains(peer) ? peer + " is ignored, because " : "") + reason.get());
      tell(peer);
    } else if (unconfirmed.add(peer)) {
      resend.start(); // it may have restarted; an answer at once would go back and forth
    }
  }

  private boolean differs(String key, Map<String, String> theirs) {
    return !own.get(key).equals(theirs.get(key));
  }

  private Optional<String> lostStore(NodeId id, Map<String, String> theirs) {
    return stored.get(storeKey(id))
        .filter(known -> !known.equals(theirs.getOrDefault(storeKey(id), known)))
        .map(known -> id + " has lost its store, or has that of another cluster. Start it with its"
            + " former directory. If that is gone, leave it stopped, and " + NEW_CLUSTER);
  }

  private Optional<String> differences(NodeId peer, Map<String, String> theirs) {
    String differences = own.keySet().stream().filter(key -> differs(key, theirs))
        .map(key -> key + " is '" + own.get(key) + "' at " + context.self() + " and '"
            + shown(theirs.getOrDefault(key, "")) + "' at " + peer)
        .collect(Collectors.joining("; "));
    return differences.isEmpty() ? Optional.empty() : Optional.of("the members have different"
        + " settings: " + differences + ". Restart each member with the same values");
  }

  private static String shown(String value) {
    return value.substring(0, Math.min(value.length(), MAX_SHOWN_LENGTH))
        .replaceAll("\\p{Cc}", "?");
  }
}
