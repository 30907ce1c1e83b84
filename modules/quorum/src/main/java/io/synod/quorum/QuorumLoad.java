package io.synod.quorum;

import io.synod.api.model.IntersectionCheck;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Computes how many operations the acceptors can handle together with these quorums, and the share
 * of each acceptor (the load of Naor and Wool, for acceptors of different speed). Each operation is
 * sent to one quorum, which is chosen at random; the best probabilities make the utilisation of the
 * busiest acceptor as low as possible. {@code synod explain} shows the result. Pure; tries all sets
 * of acceptors, at most {@value IntersectionCheck#LARGEST} acceptors.
 *
 * @param capacity operations per second with the best probabilities
 * @param shares the part of the operations that each acceptor handles
 * @param utilisation of each acceptor at that capacity; 1 for the acceptors that limit it
 * @param sentToAll operations per second if each one is sent to all acceptors and ends with the
 *     first quorum that answers; the slowest acceptor of the fastest quorum limits it
 */
public record QuorumLoad(
    double capacity, Map<NodeId, Double> shares, Map<NodeId, Double> utilisation,
    double sentToAll) {
  /** Keeps the order of the acceptors. */
  public QuorumLoad {
    shares = Collections.unmodifiableMap(new LinkedHashMap<>(shares));
    utilisation = Collections.unmodifiableMap(new LinkedHashMap<>(utilisation));
  }

  /**
   * The load of phase 1, and of reads that a quorum confirms.
   *
   * @param speeds operations per second that each acceptor can handle, all above 0
   * @throws IllegalArgumentException for too many acceptors, or an acceptor without a speed
   */
  public static QuorumLoad ofReads(QuorumSystem system, Map<NodeId, Double> speeds) {
    return of(system.acceptors(), system::isReadQuorum, speeds);
  }

  /** The load of phase 2, that is, of commands. */
  public static QuorumLoad ofWrites(QuorumSystem system, Map<NodeId, Double> speeds) {
    return of(system.acceptors(), system::isWriteQuorum, speeds);
  }

  /** The share of the busiest acceptor: the load of the paper, if all speeds are equal. */
  public double busiest() {
    return shares.values().stream().mapToDouble(share -> share).max().orElse(0);
  }

  private static QuorumLoad of(
      List<NodeId> acceptors, Predicate<Set<NodeId>> quorum, Map<NodeId, Double> speeds) {
    if (acceptors.size() > IntersectionCheck.LARGEST) {
      throw new IllegalArgumentException("the load is computed for at most "
          + IntersectionCheck.LARGEST + " acceptors, not " + acceptors.size());
    }
    double[] capacities = new double[acceptors.size()];
    for (int i = 0; i < capacities.length; i++) {
      Double speed = speeds.get(acceptors.get(i));
      if (speed == null || !(speed > 0)) {
        throw new IllegalArgumentException("no speed above 0 for " + acceptors.get(i));
      }
      capacities[i] = speed;
    }
    List<int[]> minimal = minimal(acceptors, quorum);
    return of(acceptors, capacities, minimal, FractionalPacking.of(minimal, capacities));
  }

  private static QuorumLoad of(
      List<NodeId> acceptors, double[] capacities, List<int[]> quorums,
      FractionalPacking.Solution solution) {
    double[] busy = new double[capacities.length];
    double sentToAll = 0;
    for (int i = 0; i < quorums.size(); i++) {
      double slowest = Double.POSITIVE_INFINITY;
      for (int member : quorums.get(i)) {
        busy[member] += solution.weights()[i];
        slowest = Math.min(slowest, capacities[member]);
      }
      sentToAll = Math.max(sentToAll, slowest);
    }
    Map<NodeId, Double> shares = new LinkedHashMap<>();
    Map<NodeId, Double> utilisation = new LinkedHashMap<>();
    for (int i = 0; i < busy.length; i++) {
      shares.put(acceptors.get(i), busy[i] / solution.value());
      utilisation.put(acceptors.get(i), busy[i] / capacities[i]);
    }
    return new QuorumLoad(solution.value(), shares, utilisation, sentToAll);
  }

  /** The quorums from which no acceptor can be left out. */
  private static List<int[]> minimal(List<NodeId> acceptors, Predicate<Set<NodeId>> quorum) {
    boolean[] enough = new boolean[1 << acceptors.size()];
    List<int[]> found = new ArrayList<>();
    for (int mask = 1; mask < enough.length; mask++) {
      int set = mask;
      int[] members = IntStream.range(0, acceptors.size())
          .filter(i -> (set >> i & 1) == 1).toArray();
      boolean less = false; // smaller masks were tested before
      for (int member : members) {
        less |= enough[mask & ~(1 << member)];
      }
      enough[mask] = less || quorum.test(ids(acceptors, members));
      if (enough[mask] && !less) {
        found.add(members);
      }
    }
    return found;
  }

  private static Set<NodeId> ids(List<NodeId> acceptors, int[] members) {
    Set<NodeId> ids = new TreeSet<>();
    for (int member : members) {
      ids.add(acceptors.get(member));
    }
    return ids;
  }
}
