package io.synod.abd;

import io.synod.api.abd.Tag;
import io.synod.api.message.AbdMessage.Answer;
import io.synod.api.message.AbdMessage.Read;
import io.synod.api.message.AbdMessage.ReadAck;
import io.synod.api.message.AbdMessage.Request;
import io.synod.api.message.AbdMessage.Write;
import io.synod.api.message.AbdMessage.WriteAck;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.retransmission.AskedPeers;
import io.synod.peers.retransmission.Retransmission;
import io.synod.peers.retransmission.RetransmissionSettings;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Sends the requests of readers and writers to a read or a write quorum. Each request has a number
 * that this node never uses again.
 */
final class QuorumRequests {
  private static final int SEQUENCE_BITS = 32;

  private final NodeContext context;
  private final QuorumSystem quorums;
  private final AbdSettingsCheck settings;
  private final Map<Long, QuorumRequest<?>> open = new TreeMap<>();
  private long last;

  QuorumRequests(NodeContext context, QuorumSystem quorums, AbdSettingsCheck settings) {
    this.context = context;
    this.quorums = quorums;
    this.settings = settings;
  }

  /** The number of this start is on disk, so no later start will have it. */
  void begin(long epoch) {
    last = epoch << SEQUENCE_BITS;
  }

  /** Asks all replicas for their copies; {@code then} receives those of a read quorum. */
  void read(String name, Consumer<Map<NodeId, ReadAck>> then) {
    begin(new QuorumRequest<>(new Read(++last, name), ReadAck.class, quorums::isReadQuorum, then));
  }

  /** Asks all replicas to store a value; {@code then} runs when a write quorum has it on disk. */
  void write(String name, Tag tag, byte[] value, Runnable then) {
    begin(new QuorumRequest<>(
        new Write(++last, name, tag, value), WriteAck.class, quorums::isWriteQuorum,
        acks -> then.run()));
  }

  /** Sends a copy to one replica, once, when it is on this node's disk. Awaits no answer. */
  void offer(NodeId replica, String name, Tag tag, byte[] value) {
    sendValue(replica, new Write(++last, name, tag, value));
  }

  /**
   * Handles an answer of a replica. Ignores late and duplicate answers, and answers to requests
   * from before a restart.
   */
  void onAnswer(NodeId from, Answer answer) {
    QuorumRequest<?> phase = open.get(answer.request());
    if (phase != null && quorums.acceptors().contains(from) && phase.answered(from, answer)) {
      open.remove(answer.request());
      phase.end();
    }
  }

  /** Tracks a new message, so that it is not sent again while it is still on its way. */
  AskedPeers nobodyAsked() {
    return new AskedPeers(context.effects().links(), context.clock());
  }

  private void begin(QuorumRequest<?> phase) {
    open.put(phase.request().request(), phase);
    AskedPeers asked = nobodyAsked();
    phase.begin(new Retransmission(
        context.timers(), context.clock(), context.settings().nanos(RetransmissionSettings.RESEND),
        context.settings().nanos(RetransmissionSettings.RESEND_MAX), () -> send(phase, asked)));
    send(phase, asked);
  }

  private void sendValue(NodeId replica, Request write) {
    settings.beforeSending(replica, write.payloadBytes());
    context.effects().sendAfterSync(replica, write);
  }

  /** A value is sent when this node's own copy is on disk; a read request is sent at once. */
  private void send(QuorumRequest<?> phase, AskedPeers asked) {
    Request request = phase.request();
    for (NodeId replica : quorums.acceptors()) {
      if (phase.hasAnswered(replica)) {
        continue;
      }
      if (request instanceof Write) {
        asked.ask(replica, () -> sendValue(replica, request));
      } else {
        asked.ask(replica, () -> context.effects().sendNow(replica, request));
      }
    }
  }
}
