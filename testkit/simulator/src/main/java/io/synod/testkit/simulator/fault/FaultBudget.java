package io.synod.testkit.simulator.fault;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.testkit.simulator.quorum.AllBut;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tracks which nodes have lost their votes, and permits no more such losses than the variant
 * survives, so that every violation is a bug: the other nodes always hold a read and a write
 * quorum. A node loses its votes when its store is damaged, deleted or replaced, and at a crash if
 * votes are in memory only. So the last copy of a decision is never lost, and a quorum can
 * continue.
 */
public final class FaultBudget {
  private final QuorumSystem quorums;
  private final boolean stable;
  private final Set<NodeId> lost = new TreeSet<>();
  private final Set<NodeId> planned = new TreeSet<>();
  private Predicate<NodeId> votesAgain = node -> false;
  private Optional<Predicate<Set<NodeId>>> survivesNow = Optional.empty();

  public FaultBudget(QuorumSystem quorums, boolean stable) {
    this.quorums = quorums;
    this.stable = stable;
  }

  /** For machines with many replicas, whose groups count their own losses. */
  public static FaultBudget asking(List<NodeId> machines, Predicate<NodeId> mayLose) {
    FaultBudget budget = new FaultBudget(new AllBut(machines, 1), true);
    budget.votesAgain(machine -> true);
    budget.onlyWhile(lost -> lost.stream().allMatch(mayLose));
    return budget;
  }

  /** Whether votes survive a crash. */
  public boolean stable() {
    return stable;
  }

  /** Whether the variant survives a crash of that node now. */
  public boolean mayCrash(NodeId node) {
    return stable || mayLose(node);
  }

  /** Whether the variant survives a crash of that node at any later time. */
  boolean mayCrashLater(NodeId node) {
    return stable || permitsLater() && mayLose(node);
  }

  /** Whether a loss that is permitted now may show later, as damage does at the next start. */
  boolean permitsLater() {
    return survivesNow.isEmpty();
  }

  /**
   * Adds a limit that changes during the run, because any acceptor may become the only one with all
   * votes.
   */
  public void onlyWhile(Predicate<Set<NodeId>> survives) {
    survivesNow = Optional.of(survives);
  }

  /**
   * Sets the check that finds out which nodes vote again after they had lost their votes. It runs
   * before other nodes may lose theirs.
   */
  public void votesAgain(Predicate<NodeId> whether) {
    votesAgain = whether;
  }

  /** A crash of that node is planned. */
  void plans(NodeId node) {
    crashed(node);
    planned.add(node);
  }

  /** That node has crashed. */
  void crashed(NodeId node) {
    planned.remove(node);
    if (!stable) {
      lost.add(node);
    }
  }

  /** Permits damage to the store of that node; false if the variant might not survive it. */
  boolean damage(NodeId node) {
    if (!stable || !mayLose(node)) {
      return false;
    }
    lost.add(node);
    return true;
  }

  /** A configuration names the node's current incarnation: its votes count from now on. */
  void renamed(NodeId node) {
    lost.remove(node);
  }

  /** The nodes that have lost their votes. */
  public Set<NodeId> lost() {
    return Collections.unmodifiableSet(lost);
  }

  private boolean mayLose(NodeId node) {
    lost.removeIf(each -> !planned.contains(each) && votesAgain.test(each));
    Set<NodeId> all = new TreeSet<>(lost);
    boolean further = all.add(node);
    if (survivesNow.filter(survives -> !survives.test(all)).isPresent()) {
      return false;
    } else if (!further) {
      return true;
    }
    Set<NodeId> left = new TreeSet<>(quorums.acceptors());
    left.removeAll(all);
    return QuorumSystem.hasBothQuorums(quorums, left);
  }
}
