package io.synod.testkit.oracle.history;

import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The quorums of each ballot: those of its configuration without the acceptors that its leader knew
 * to have recovered when the ballot began (variant {@code diskless}; R of Deconstructing Paxos,
 * figure 15).
 */
public final class LeaderQuorums {
  private static final int BALLOTS = 64;

  private final Function<Configuration, QuorumSystem> quorums;
  /** The lost stores that each node has learned of since its start. */
  private final Map<NodeId, Set<Store>> heard = new TreeMap<>();
  private final TreeMap<Ballot, Set<Store>> begun = new TreeMap<>();

  private record Store(NodeId node, Incarnation incarnation) {}

  LeaderQuorums(Function<Configuration, QuorumSystem> quorums) {
    this.quorums = quorums;
  }

  void started(NodeRun run) {
    heard.remove(run.node());
  }

  void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.Recovered recovered) {
      heard.computeIfAbsent(run.node(), node -> new HashSet<>())
          .add(new Store(recovered.node(), recovered.lost()));
    } else if (event instanceof LayerEvent.WriteInvoked write && heard.containsKey(run.node())) {
      begins(write.ballot());
    }
  }

  private void begins(Ballot ballot) {
    if (begun.putIfAbsent(ballot, Set.copyOf(heard.get(ballot.proposer()))) == null
        && begun.size() > BALLOTS) {
      begun.pollFirstEntry();
    }
  }

  /** The quorums of a ballot whose 1c is seen for the first time. */
  QuorumSystem of(Phase1c phase1c) {
    return without(begun.get(phase1c.ballot()), phase1c.configuration());
  }

  /** The quorums of that leader if its ballot began now. */
  QuorumSystem now(NodeId leader, Configuration configuration) {
    return without(heard.get(leader), configuration);
  }

  private QuorumSystem without(Set<Store> lost, Configuration configuration) {
    QuorumSystem system = quorums.apply(configuration);
    if (lost == null) {
      return system;
    }
    Set<NodeId> recovered = new TreeSet<>();
    for (Member member : configuration.members()) {
      if (lost.contains(new Store(member.id(), member.incarnation()))) {
        recovered.add(member.id());
      }
    }
    return system.excluding(recovered);
  }

  /** Whether any two read quorums intersect. */
  public static boolean readsMeet(QuorumSystem quorums) {
    List<NodeId> acceptors = quorums.acceptors();
    for (int set = 0; set < 1 << acceptors.size(); set++) {
      TreeSet<NodeId> some = new TreeSet<>();
      TreeSet<NodeId> others = new TreeSet<>();
      for (int i = 0; i < acceptors.size(); i++) {
        (((set >> i) & 1) == 1 ? some : others).add(acceptors.get(i));
      }
      if (quorums.isReadQuorum(some) && quorums.isReadQuorum(others)) {
        return false;
      }
    }
    return true;
  }
}
