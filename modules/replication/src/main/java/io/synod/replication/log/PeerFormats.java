package io.synod.replication.log;

import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.retransmission.Durations;
import java.util.Map;
import java.util.TreeMap;

/**
 * The latest log format that each peer says it can read. Every release answers this question,
 * also in a cluster that decides nothing. An answer expires, because the peer may be restarted with
 * an earlier release. Loop thread only.
 */
final class PeerFormats {
  private static final long ASK_NANOS = Durations.RESEND_MAX;
  private static final long VALID_NANOS = 3 * ASK_NANOS;

  private record Answer(int version, long at) {}

  private final NodeContext context;
  private final int supported;
  private final Map<NodeId, Answer> answers = new TreeMap<>();
  private final Map<NodeId, Long> askedAt = new TreeMap<>();

  PeerFormats(NodeContext context, int supported) {
    this.context = context;
    this.supported = supported;
  }

  /** The version that the peer has named in the last seconds; otherwise 0. */
  int of(NodeId peer) {
    Answer answer = answers.get(peer);
    return answer == null || context.clock().nanos() - answer.at() > VALID_NANOS ? 0
        : answer.version();
  }

  /** Asks the peer, at most once a second. */
  void ask(NodeId peer) {
    long now = context.clock().nanos();
    Long last = askedAt.get(peer);
    if (last == null || now - last >= ASK_NANOS) {
      askedAt.put(peer, now);
      context.effects().sendNow(peer, new LogFormat(supported, true));
    }
  }

  void onMessage(NodeId from, LogFormat message) {
    answers.put(from, new Answer(message.version(), context.clock().nanos()));
    if (message.asks()) {
      context.effects().sendNow(from, new LogFormat(supported, false));
    }
  }
}
