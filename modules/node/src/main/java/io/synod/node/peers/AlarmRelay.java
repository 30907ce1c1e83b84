package io.synod.node.peers;

import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.RoundBasedRegister;
import io.synod.peers.liveness.FailureDetector;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Connects the layers to the {@link FailureDetector}: records the alarms of the transport and of
 * the election, and passes them on to the election and the register. Auxiliaries are never
 * suspected, because nobody stands in for them. Loop thread only.
 */
public final class AlarmRelay {
  private final NodeContext context;
  private final FailureDetector detector;
  private final ConfigurationSource configurations;
  private final WeakLeaderElection election;
  private final RoundBasedRegister register;
  private Set<NodeId> toldToRegister = new TreeSet<>();

  AlarmRelay(NodeContext context, FailureDetector detector, ConfigurationSource configurations,
      WeakLeaderElection election, RoundBasedRegister register) {
    this.context = context;
    this.detector = detector;
    this.configurations = configurations;
    this.election = election;
    this.register = register;
  }

  /** The transport says that the process of this peer has ended. */
  public void onDown(NodeId peer) {
    if (replicas().contains(peer) && detector.records().refused(peer) && detector.isDown(peer)) {
      context.log().info(peer + " has closed its connections, and refuses new ones");
      election.onDown(peer);
    }
  }

  /** Tells the register if other peers are suspected than in the last turn. */
  public void endOfTurn() {
    Set<NodeId> silent = election.suspected();
    if (toldToRegister.isEmpty() && silent.isEmpty() && !detector.records().anyRefuses()) {
      return;
    }
    List<NodeId> replicas = replicas();
    Set<NodeId> suspects = new TreeSet<>(replicas);
    suspects.removeIf(peer -> !silent.contains(peer) && !detector.isDown(peer));
    detector.records().suspected(replicas, suspects, election::isHeardByFollower);
    if (!suspects.equals(toldToRegister)) {
      toldToRegister = new TreeSet<>(suspects);
      register.onSuspected(suspects);
    }
  }

  private List<NodeId> replicas() {
    return configurations.activeConfiguration().learners();
  }
}
