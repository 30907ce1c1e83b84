package io.synod.figures;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.figures.PCon.Phase1b;
import io.synod.figures.PCon.Phase2a;
import io.synod.figures.PCon.Phase2b;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Sees the production nodes as one state of {@link PCon} for each instance: what they have
 * promised, voted for and sent. A value in a 1c is proposed with it; where the 1c has none, all are
 * safe.
 */
final class ProductionView {
  /** What one node shows. */
  record Node(Ballot promised, Set<Vote> votes, Set<Vote> last, Set<Message> sent) {
    static Node of(ProductionNode node) {
      Set<Vote> last = new LinkedHashSet<>(node.votes());
      last.removeIf(v -> node.acceptor().voteIn(v.ballot(), v.instance()) == null);
      return new Node(
          node.acceptor().promised(), Set.copyOf(node.votes()), last, Set.copyOf(node.sent()));
    }
  }

  private final List<Value> values;
  private final Set<Integer> initial = new TreeSet<>();
  private final Map<List<Set<Integer>>, PConModel> models = new HashMap<>();

  /** All values that may be proposed, and the acceptors of the first ballots. */
  ProductionView(Configuration initial, List<Value> values) {
    this.values = values;
    this.initial.addAll(acceptors(initial));
  }

  private static Set<Integer> acceptors(Configuration configuration) {
    Set<Integer> all = new TreeSet<>();
    for (NodeId id : configuration.acceptors()) {
      all.add(ProductionNode.process(id) - 1);
    }
    return all;
  }

  /** What the nodes show, in order, seen at one instance. */
  PCon at(InstanceId instance, List<Node> nodes) {
    TreeMap<Ballot, Set<Integer>> voters = voters(nodes);
    List<Ballot> ballots = new ArrayList<>(voters.keySet());
    PConModel model = models.computeIfAbsent(List.copyOf(voters.values()),
        added -> new PConModel(values.size(), nodes.size(), added));
    PCon state = new PCon(model);
    for (int a = 0; a < nodes.size(); a++) {
      Node node = nodes.get(a);
      state.maxBal[a] = ballots.indexOf(node.promised);
      for (Vote vote : node.votes) {
        if (vote.instance().equals(instance)) {
          int b = ballots.indexOf(vote.ballot());
          state.msgs.add(new Phase2b(a, b, values.indexOf(vote.value())));
          if (node.last.contains(vote)) {
            state.maxVBal[a] = b;
            state.maxVVal[a] = values.indexOf(vote.value());
          }
        }
      }
      for (Message message : node.sent) {
        add(state, a, instance, message, ballots);
      }
    }
    return state;
  }

  /** The ballots whose leader has gone on to the next one in place. */
  Set<Integer> closed(List<Node> nodes) {
    List<Ballot> ballots = new ArrayList<>(voters(nodes).keySet());
    Set<Integer> closed = new TreeSet<>();
    for (Ballot ballot : ballots) {
      if (ballots.contains(ballot.nextForSameLeader())) {
        closed.add(ballots.indexOf(ballot));
      }
    }
    return closed;
  }

  /** The ballots that anybody has begun, each with its acceptors as far as they are known. */
  private TreeMap<Ballot, Set<Integer>> voters(List<Node> nodes) {
    TreeMap<Ballot, Set<Integer>> voters = new TreeMap<>();
    for (Node node : nodes) {
      for (Message message : node.sent) {
        if (message instanceof StartBallot startBallot) {
          voters.put(startBallot.ballot(), acceptors(startBallot.phase1c().configuration()));
        } else if (message instanceof RegisterMessage other) {
          voters.putIfAbsent(other.ballot(), initial);
        }
      }
    }
    return voters;
  }

  private void add(
      PCon state, int a, InstanceId instance, Message message, List<Ballot> ballots) {
    if (message instanceof Promise promise) {
      Vote vote = promise.votes().stream()
          .filter(v -> v.instance().equals(instance)).findFirst().orElse(null);
      state.msgs.add(new Phase1b(a, ballots.indexOf(promise.ballot()),
          vote == null ? PCon.NONE : ballots.indexOf(vote.ballot()),
          vote == null ? PCon.NONE : values.indexOf(vote.value())));
    } else if (message instanceof StartBallot startBallot) {
      addSafe(state, instance, startBallot.phase1c(), ballots.indexOf(startBallot.ballot()));
    } else if (message instanceof Accept accept
        && !instance.before(accept.first()) && !accept.last().before(instance)) {
      Value value = accept.values().get((int) instance.minus(accept.first()));
      state.msgs.add(new Phase2a(ballots.indexOf(accept.ballot()), values.indexOf(value)));
    }
  }

  private void addSafe(PCon state, InstanceId instance, Phase1c phase1c, int b) {
    long position = instance.minus(phase1c.firstUndecided());
    if (position >= 0 && position < phase1c.safeValues().size()) {
      int v = values.indexOf(phase1c.safeValues().get((int) position));
      state.msgs.add(new io.synod.figures.PCon.Phase1c(b, v));
      state.msgs.add(new Phase2a(b, v));
    } else if (position >= 0) {
      for (int v = 0; v < values.size(); v++) {
        state.msgs.add(new io.synod.figures.PCon.Phase1c(b, v));
      }
    }
  }
}
