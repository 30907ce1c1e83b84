package io.synod.abd;

import io.synod.api.message.AbdMessage.Answer;
import io.synod.api.message.AbdMessage.Request;
import io.synod.api.model.NodeId;
import io.synod.peers.retransmission.Retransmission;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** One request to all replicas, which ends when a quorum has answered. */
final class QuorumRequest<A extends Answer> {
  private final Request request;
  private final Class<A> kind;
  private final Predicate<Set<NodeId>> enough;
  private final Consumer<Map<NodeId, A>> then;
  private final Map<NodeId, A> answers = new TreeMap<>();
  private Retransmission retransmission;

  QuorumRequest(
      Request request, Class<A> kind, Predicate<Set<NodeId>> enough,
      Consumer<Map<NodeId, A>> then) {
    this.request = request;
    this.kind = kind;
    this.enough = enough;
    this.then = then;
  }

  Request request() {
    return request;
  }

  /** Starts to repeat the request for replicas that do not answer. */
  void begin(Retransmission again) {
    retransmission = again;
    again.start();
  }

  boolean hasAnswered(NodeId replica) {
    return answers.containsKey(replica);
  }

  /** Adds an answer; returns whether there is a quorum now. Ignores an answer of the wrong type. */
  boolean answered(NodeId replica, Answer answer) {
    if (!kind.isInstance(answer)) {
      return false;
    }
    answers.put(replica, kind.cast(answer));
    return enough.test(answers.keySet());
  }

  /** A quorum has answered. */
  void end() {
    retransmission.stop();
    then.accept(answers);
  }
}
