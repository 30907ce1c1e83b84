package io.synod.replication.log;

import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.format.LevelSettings;
import io.synod.api.message.ReplicationMessage.AllowedLevel;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/**
 * The highest level that each peer says it can run, and the one that it allows without an operator.
 * Every release tells the first, also in a cluster that decides nothing. An answer expires, because
 * the peer may be restarted with an earlier release. Loop thread only.
 */
public final class PeerFormats implements Formats {
  private static final long ASK_NANOS = Durations.RESEND_MAX;
  private static final long VALID_NANOS = 3 * ASK_NANOS;

  private record Answer(int level, long at) {}

  private final NodeContext context;
  private final IntSupplier format;
  private final Map<NodeId, Answer> highest = new TreeMap<>();
  private final Map<NodeId, Answer> allowed = new TreeMap<>();
  private final Map<NodeId, Long> askedAt = new TreeMap<>();

  /** {@code format} is that of the applied log. */
  public PeerFormats(NodeContext context, IntSupplier format) {
    this.context = context;
    this.format = format;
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
    ask(peer);
    return feature.isIn(highestOf(peer));
  }

  @Override
  public boolean peerLacks(NodeId peer, Feature feature) {
    return !peerReads(peer, feature) && highestOf(peer) > 0;
  }

  /** The level that the peer has named in the last seconds; otherwise 0. */
  int highestOf(NodeId peer) {
    return recent(highest.get(peer));
  }

  /** The same for the level that it allows. Releases without that key allow all that they run. */
  int allowedBy(NodeId peer) {
    int level = highestOf(peer);
    return Feature.FINALIZING.isIn(level) ? Math.min(level, recent(allowed.get(peer))) : level;
  }

  private int recent(Answer answer) {
    return answer == null || now() - answer.at() > VALID_NANOS ? 0 : answer.level();
  }

  /** The level that the peer has named after that time. If it has not, it is asked at once. */
  public OptionalInt highestAfter(NodeId peer, long nanos) {
    Answer answer = highest.get(peer);
    if (answer != null && answer.at() - nanos > 0) {
      return OptionalInt.of(answer.level());
    }
    askedAt.remove(peer);
    ask(peer);
    return OptionalInt.empty();
  }

  /** Asks the peer, at most once a second. */
  void ask(NodeId peer) {
    Long last = askedAt.get(peer);
    if (last == null || now() - last >= ASK_NANOS) {
      askedAt.put(peer, now());
      context.effects().sendNow(peer, new LogFormat(Feature.HIGHEST_LEVEL, true));
    }
  }

  /** The process of that peer has ended, and the next one may run another release. */
  public void onDown(NodeId peer) {
    highest.remove(peer);
    askedAt.remove(peer);
  }

  void onFormat(NodeId from, LogFormat message) {
    highest.put(from, new Answer(message.version(), now()));
    if (message.asks()) {
      context.effects().sendNow(from, new LogFormat(Feature.HIGHEST_LEVEL, false));
    }
  }

  /** Asks what that peer allows, if its release can tell. */
  void askAllowed(NodeId peer) {
    if (Feature.FINALIZING.isIn(highestOf(peer))) {
      context.effects().sendNow(peer, new AllowedLevel(allowedHere(), true));
    }
  }

  void onAllowed(NodeId from, AllowedLevel message) {
    allowed.put(from, new Answer(message.level(), now()));
    if (message.asks()) {
      context.effects().sendNow(from, new AllowedLevel(allowedHere(), false));
    }
  }

  int allowedHere() {
    return LevelSettings.allowedLevel(context.settings());
  }

  private long now() {
    return context.clock().nanos();
  }
}
