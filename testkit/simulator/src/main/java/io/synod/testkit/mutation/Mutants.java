package io.synod.testkit.mutation;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All mutants, by name. */
public final class Mutants {
  private static final Map<String, String> RENAMED =
      Map.of("floor-not-kept", "decided-below-not-reported", "follower-unasked", "read-unasked");

  private Mutants() {}

  /** All mutants, sorted by area. */
  public static List<Mutant> all() {
    return Stream.of(
            DiskMutants.all(), AcceptorMutants.all(), ProposerMutants.all(), QuorumMutants.all(),
            OrderMutants.all(), SnapshotMutants.all(), ReplicaMutants.all(), ReadMutants.all(),
            MembershipMutants.all(), EraMutants.all(), LeaseMutants.all(),
            MasterMutants.all(), DisklessMutants.all(), PassiveMutants.all(),
            AbdMutants.all(), LearnerMutants.all(), ElectionMutants.all(),
            TimeMutants.all(), FileMutants.all(), FeedMutants.all(),
            IdentityMutants.all(), ClientMutants.all())
        .flatMap(List::stream)
        .toList();
  }

  /** The one of that name; refuses an unknown one, naming the known. */
  public static Mutant named(String name) {
    return all().stream()
        .filter(mutant -> mutant.name().equals(RENAMED.getOrDefault(name, name)))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(
            "no mutation is named '" + name + "'; known: " + all().stream()
                .map(Mutant::name).collect(Collectors.joining(", "))));
  }
}
