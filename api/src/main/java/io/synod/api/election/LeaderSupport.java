package io.synod.api.election;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Says which members a leader needs under one configuration: members that it hears, or members that
 * trust it. Elections ask this class instead of counting members. Acceptors that take no part in
 * elections (auxiliaries, disks, databases) count as reachable. Pure and immutable.
 */
public final class LeaderSupport {
  private final QuorumSystem quorums;
  /** Whether fewer answers are needed once acceptors are known to have lost their memory. */
  private final boolean countsLosses;
  private final boolean eraInLog;
  private final Set<NodeId> passiveVoters = new TreeSet<>();
  private final List<NodeId> electors;

  /**
   * Creates this for every configuration that {@code quorums} accepts.
   *
   * @param eraInLog whether the log replaces acceptors; otherwise a configuration master
   *     replaces acceptors that do not answer, so that a new leader needs a read quorum only
   */
  public static Function<Configuration, LeaderSupport> of(
      Function<Configuration, QuorumSystem> quorums, boolean eraInLog) {
    return configuration ->
        new LeaderSupport(configuration, quorums.apply(configuration), eraInLog);
  }

  private LeaderSupport(Configuration configuration, QuorumSystem quorums, boolean eraInLog) {
    this.quorums = quorums;
    this.countsLosses = quorums.excluding(new TreeSet<>(quorums.acceptors())) != quorums;
    this.eraInLog = eraInLog;
    this.electors = configuration.ids().stream().filter(configuration::mayLead).toList();
    passiveVoters.addAll(configuration.acceptors());
    electors.forEach(passiveVoters::remove);
  }

  /** Whether these members are enough for a new leader, which must read and write. */
  public boolean elects(Set<NodeId> members) {
    Set<NodeId> reached = reached(members);
    QuorumSystem needed = needed(reached);
    return !members.isEmpty() && needed.isReadQuorum(reached)
        && (!eraInLog || needed.isWriteQuorum(reached));
  }

  /** Whether a current leader that reaches only these members can still write, or answer reads. */
  public boolean keeps(Set<NodeId> members) {
    Set<NodeId> reached = reached(members);
    QuorumSystem needed = needed(reached);
    return !members.isEmpty() && (needed.isReadQuorum(reached) || needed.isWriteQuorum(reached));
  }

  /** The members that grant leases on leadership. */
  public Set<NodeId> granters() {
    return new TreeSet<>(passiveVoters.isEmpty() ? quorums.acceptors() : electors);
  }

  /**
   * Whether grants of these members make a lease: any two such sets have a member in common. If
   * acceptors that are no processes vote, that needs more than half of the processes.
   */
  public boolean leases(Set<NodeId> granters) {
    return passiveVoters.isEmpty()
        ? QuorumSystem.hasBothQuorums(quorums, granters)
        : 2 * electors.stream().filter(granters::contains).count() > electors.size();
  }

  private Set<NodeId> reached(Set<NodeId> members) {
    if (passiveVoters.isEmpty()) {
      return members;
    }
    Set<NodeId> reached = new TreeSet<>(members);
    reached.addAll(passiveVoters);
    return reached;
  }

  /** The quorums that count now: acceptors that do not answer may have lost their memory. */
  private QuorumSystem needed(Set<NodeId> reached) {
    if (!countsLosses) {
      return quorums;
    }
    Set<NodeId> silent = new TreeSet<>(quorums.acceptors());
    silent.removeAll(reached);
    return quorums.excluding(silent);
  }
}
