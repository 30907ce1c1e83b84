package io.synod.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.ForwardingQuorumSystem;
import io.synod.api.model.IntersectionCheck;
import io.synod.api.model.IntersectionCheck.DisjointPair;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IntersectionCheckTest {
  @Test
  void countedQuorumsIntersectIfTheirSizesExceedTheTotal() {
    for (int n = 1; n <= 7; n++) {
      for (int read = 1; read <= n; read++) {
        for (int write = 1; write <= n; write++) {
          QuorumSystem system = ThresholdQuorums.counted(ReferenceQuorums.ids(n), read, write);
          Optional<DisjointPair> pair = IntersectionCheck.find(system);
          assertThat(pair.isEmpty()).as("%s", system).isEqualTo(read + write > n);
          pair.ifPresent(p -> assertThat(p).satisfies(q -> shows(q, system)));
        }
      }
    }
  }

  @Test
  void agreesWithTryingEveryPair() {
    for (int seed = 0; seed < 300; seed++) {
      QuorumSystem system = randomLists(new Random(seed), 1 + seed % 6);
      Optional<DisjointPair> pair = IntersectionCheck.find(system);
      assertThat(pair.isPresent()).as("seed %s", seed).isEqualTo(somePairIsDisjoint(system));
      pair.ifPresent(p -> shows(p, system));
    }
  }

  @Test
  void theLargestAllowedSystemIsChecked() {
    List<NodeId> ids = ReferenceQuorums.ids(IntersectionCheck.LARGEST);
    assertThat(IntersectionCheck.find(ThresholdQuorums.counted(ids, 8, 9))).isEmpty();
    assertThat(IntersectionCheck.find(ThresholdQuorums.counted(ids, 8, 8))).isPresent();
  }

  @Test
  void halvesOfManyAcceptorsAreFound() {
    QuorumSystem halves = ThresholdQuorums.counted(ReferenceQuorums.ids(40), 20, 20);
    shows(IntersectionCheck.find(halves).orElseThrow(), halves);
    assertThat(IntersectionCheck.find(ThresholdQuorums.counted(halves.acceptors(), 21, 20)))
        .isEmpty();
  }

  @Test
  void aWatermarkThatNeedsTooFewVotesIsFound() {
    QuorumSystem majority = ThresholdQuorums.counted(ReferenceQuorums.ids(3), 2, 2);
    assertThat(IntersectionCheck.find(new ForwardingQuorumSystem(majority) {
      @Override
      protected QuorumSystem around(QuorumSystem other) {
        return other;
      }

      @Override
      public long quorumWatermark(long[] reached) {
        return Arrays.stream(reached).max().orElseThrow();
      }
    })).isPresent();
  }

  @Test
  void anErrorNamesTheKeysAndTwoQuorums() {
    QuorumSystem grid = new ReferenceQuorums.System(ReferenceQuorums.ids(4),
        answered -> answered.containsAll(ReferenceQuorums.ids(2)),
        voted -> voted.contains(NodeId.of("n3")) && voted.contains(NodeId.of("n4")));
    assertThatThrownBy(() -> IntersectionCheck.require(grid, "my.keys"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(
            "my.keys: read quorum [n1, n2] has no acceptor in common with write quorum [n3, n4]");
  }

  private static void shows(DisjointPair pair, QuorumSystem system) {
    assertThat(system.isReadQuorum(Set.copyOf(pair.read()))).isTrue();
    assertThat(system.isWriteQuorum(Set.copyOf(pair.write()))).isTrue();
    assertThat(Collections.disjoint(pair.read(), pair.write())).isTrue();
  }

  private static QuorumSystem randomLists(Random random, int size) {
    List<NodeId> ids = ReferenceQuorums.ids(size);
    List<Set<NodeId>> read = someSets(random, ids);
    List<Set<NodeId>> write = someSets(random, ids);
    return new ReferenceQuorums.System(ids,
        answered -> read.stream().anyMatch(answered::containsAll),
        voted -> write.stream().anyMatch(voted::containsAll));
  }

  private static List<Set<NodeId>> someSets(Random random, List<NodeId> ids) {
    List<Set<NodeId>> all = new ArrayList<>(ReferenceQuorums.subsets(ids));
    all.removeIf(set -> 2 * set.size() < ids.size());
    Collections.shuffle(all, random);
    return all.subList(0, 1 + random.nextInt(Math.min(4, all.size())));
  }

  private static boolean somePairIsDisjoint(QuorumSystem system) {
    List<Set<NodeId>> all = ReferenceQuorums.subsets(system.acceptors());
    return all.stream().filter(system::isReadQuorum).anyMatch(
        read -> all.stream().filter(system::isWriteQuorum)
            .anyMatch(write -> Collections.disjoint(read, write)));
  }
}
