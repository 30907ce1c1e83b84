package io.synod.api.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Checks whether every read quorum of a system intersects every write quorum. Synod checks all
 * quorums before a cluster gets them; a plugin may do so itself to name its keys. Pure; takes up to
 * some tenths of a second for {@value #LARGEST} acceptors.
 */
public final class IntersectionCheck {
  /** The greatest number of acceptors for which all sets are tried. */
  public static final int LARGEST = 16;
  private static final int SAMPLES = 256;

  private final QuorumSystem system;
  private final List<NodeId> acceptors;

  private IntersectionCheck(QuorumSystem system) {
    this.system = system;
    this.acceptors = system.acceptors();
  }

  /**
   * A read quorum and a write quorum without a common acceptor; no acceptor can be left out of
   * either.
   */
  public record DisjointPair(List<NodeId> read, List<NodeId> write) {
    /** Keeps copies. */
    public DisjointPair {
      read = List.copyOf(read);
      write = List.copyOf(write);
    }

    /** The error for the quorums that these configuration keys define. */
    public IllegalArgumentException refusal(String keys) {
      return new IllegalArgumentException(keys + ": " + this + "; a leader that reads the first"
          + " would not see a value written to the second, so choose larger quorums");
    }

    @Override
    public String toString() {
      return "read quorum " + read + " has no acceptor in common with write quorum " + write;
    }
  }

  /**
   * Searches a disjoint pair. Above {@value #LARGEST} acceptors it tries only a sample of the sets,
   * always the same. That finds every pair of quorums that only count acceptors, but is no proof
   * for others.
   */
  public static Optional<DisjointPair> find(QuorumSystem system) {
    IntersectionCheck check = new IntersectionCheck(system);
    return check.acceptors.size() > LARGEST ? check.sample() : check.search();
  }

  /**
   * Refuses a system with a disjoint pair.
   *
   * @param keys the configuration keys that define the system, for the message
   * @return {@code system}
   * @throws IllegalArgumentException names {@code keys} and the pair
   */
  public static QuorumSystem require(QuorumSystem system, String keys) {
    find(system).ifPresent(pair -> {
      throw pair.refusal(keys);
    });
    return system;
  }

  /**
   * Why no cluster may use {@code system} for that configuration: it has other acceptors, lacks a
   * quorum, has a disjoint pair, or throws. Empty if a cluster may.
   */
  public static Optional<String> validationError(QuorumSystem system, Configuration configuration) {
    String name = "quorums '" + configuration.quorum() + "'";
    Set<NodeId> all = new TreeSet<>(configuration.acceptors());
    try {
      if (!system.acceptors().equals(configuration.acceptors())) {
        return Optional.of(name + ": they have the acceptors " + system.acceptors()
            + " instead of " + all + "; correct the plugin");
      } else if (!QuorumSystem.hasBothQuorums(system, all)) {
        return Optional.of(name + ": not even all acceptors " + all + " are a quorum; choose"
            + " smaller quorums or more acceptors");
      }
      return find(system).map(pair -> pair.refusal(name).getMessage());
    } catch (RuntimeException e) {
      return Optional.of(name + ": they throw " + e + "; correct the plugin");
    }
  }

  /** The leader counts votes with the watermark, which a plugin may compute in another way. */
  private boolean canWrite(Set<NodeId> voted) {
    return system.isWriteQuorum(voted) || system.quorumWatermark(
        acceptors.stream().mapToLong(id -> voted.contains(id) ? 1 : 0).toArray()) > 0;
  }

  /** Tries minimal read quorums against the rest of the acceptors. */
  private Optional<DisjointPair> sample() {
    Random random = new Random(acceptors.size());
    List<NodeId> order = new ArrayList<>(acceptors);
    for (int i = 0; i < SAMPLES; i++) {
      Set<NodeId> inside = minimal(order, system::isReadQuorum);
      Set<NodeId> outside = new TreeSet<>(acceptors);
      outside.removeAll(inside);
      if (system.isReadQuorum(inside) && canWrite(outside)) {
        return Optional.of(smallest(inside, outside));
      }
      Collections.shuffle(order, random);
    }
    return Optional.empty();
  }

  /**
   * A quorum with more acceptors is still a quorum. So a disjoint pair exists exactly if some set
   * contains a read quorum and the other acceptors contain a write quorum. The sets are tried in
   * the order of the Gray code: each differs from the one before by one acceptor.
   */
  private Optional<DisjointPair> search() {
    Set<NodeId> inside = new TreeSet<>();
    Set<NodeId> outside = new TreeSet<>(acceptors);
    int sets = 1 << acceptors.size();
    for (int step = 0; step < sets; step++) {
      if (step > 0) {
        swap(acceptors.get(Integer.numberOfTrailingZeros(step)), inside, outside);
      }
      if (system.isReadQuorum(inside) && canWrite(outside)) {
        return Optional.of(smallest(inside, outside));
      }
    }
    return Optional.empty();
  }

  private static void swap(NodeId acceptor, Set<NodeId> inside, Set<NodeId> outside) {
    if (inside.remove(acceptor)) {
      outside.add(acceptor);
    } else {
      outside.remove(acceptor);
      inside.add(acceptor);
    }
  }

  private DisjointPair smallest(Set<NodeId> readers, Set<NodeId> writers) {
    return new DisjointPair(List.copyOf(minimal(readers, system::isReadQuorum)),
        List.copyOf(minimal(writers, this::canWrite)));
  }

  /** Leaves out, in their order, all acceptors that the quorum does not need. */
  private static Set<NodeId> minimal(Collection<NodeId> quorum, Predicate<Set<NodeId>> isQuorum) {
    Set<NodeId> needed = new TreeSet<>(quorum);
    for (NodeId acceptor : quorum) {
      needed.remove(acceptor);
      if (!isQuorum.test(needed)) {
        needed.add(acceptor);
      }
    }
    return needed;
  }
}
