package io.synod.api.replication;

import io.synod.api.MayGrow;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The hashes of the states that the replicas had at one position of the log.
 *
 * <p>Later releases may add components.
 *
 * @param instance contains the entry at which each replica has taken its {@link LogicalState}
 * @param hashes the replicas that gave a hash
 * @param missing the other replicas, each with the reason
 * @param differingParts the parts that are known to differ, such as fields of a typed state
 * @param reorderedParts parts with equal content, in which a set or map has different orders. They
 *     do not affect the {@link #verdict}
 */
@MayGrow
public record StateComparison(
    InstanceId instance, SortedMap<NodeId, Hash> hashes, SortedMap<NodeId, String> missing,
    List<String> differingParts, List<String> reorderedParts) {
  /** Copies the maps and lists. */
  public StateComparison {
    hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    missing = Collections.unmodifiableSortedMap(new TreeMap<>(missing));
    differingParts = List.copyOf(differingParts);
    reorderedParts = List.copyOf(reorderedParts);
  }

  /** For states without parts. */
  public StateComparison(
      InstanceId instance, SortedMap<NodeId, Hash> hashes, SortedMap<NodeId, String> missing) {
    this(instance, hashes, missing, List.of(), List.of());
  }

  /**
   * The hash of one state.
   *
   * @param version see {@link LogicalState#version}
   * @param sha256 in hexadecimal digits
   */
  public record Hash(String version, String sha256) {}

  /** What a comparison shows. */
  public enum Verdict {
    /** All replicas have the same state. */
    EQUAL,
    /** Replicas with the same version of the application have different states. */
    DIFFERENT,
    /** No difference was found, but a replica gave no hash, or the versions differ. */
    INCOMPLETE
  }

  /** What this comparison shows. */
  public Verdict verdict() {
    return !differing().isEmpty() ? Verdict.DIFFERENT
        : missing.isEmpty() && versions().size() == 1 ? Verdict.EQUAL : Verdict.INCOMPLETE;
  }

  /**
   * The replicas whose hash is not that of more than half of the replicas with their version,
   * sorted. Without such a majority these are all replicas with that version. A majority may be
   * wrong, too.
   */
  public List<NodeId> differing() {
    return hashes.keySet().stream().filter(node -> !isInMajority(hashes.get(node))).toList();
  }

  private boolean isInMajority(Hash hash) {
    return 2L * Collections.frequency(hashes.values(), hash)
        > hashes.values().stream().filter(other -> other.version.equals(hash.version)).count();
  }

  private String sides() {
    Map<Hash, List<NodeId>> byHash = new LinkedHashMap<>();
    hashes.forEach((id, hash) -> byHash.computeIfAbsent(hash, any -> new ArrayList<>()).add(id));
    return byHash.values().stream().map(List::toString).collect(Collectors.joining(" and "));
  }

  /** The warning about {@link #reorderedParts}, for people; without a final full stop. */
  public String describeOrders() {
    return "the replicas have the same entries in different orders in "
        + String.join(", ", reorderedParts) + ". Code that goes through them gets different"
        + " results: see 'Compare the states' in docs/operations.md";
  }

  private List<String> versions() {
    return hashes.values().stream().map(Hash::version).distinct().sorted().toList();
  }

  /** The verdict with its reasons, for people; without a final full stop. */
  public String describe() {
    List<String> reasons = new ArrayList<>();
    missing.forEach((node, why) -> reasons.add(node + ": " + why));
    if (versions().size() > 1) {
      reasons.add("only equal versions of the application are compared, and there are "
          + versions());
    }
    return switch (verdict()) {
      case EQUAL -> reorderedParts.isEmpty()
          ? "all replicas have the same state at instance " + instance : describeOrders();
      case DIFFERENT -> "the states of the replicas differ at instance " + instance
          + (differingParts.isEmpty() ? "" : ", in " + String.join(", ", differingParts)) + ": "
          + sides() + " each have their own. No hash tells which is right, and a majority can be"
          + " wrong. Make a backup of each, and see 'Compare the states' in docs/operations.md";
      case INCOMPLETE -> "not all states were compared at instance " + instance + " ("
          + String.join("; ", reasons) + ")";
    };
  }
}
