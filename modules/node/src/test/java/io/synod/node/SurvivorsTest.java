package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.Quorums;
import io.synod.api.storage.DurableRecord;
import io.synod.quorum.MajorityPlugin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SurvivorsTest {
  private static final Configuration ABC = members("a", "b", "c");

  private static Configuration members(String... names) {
    return new Configuration(
        Stream.of(names).map(name -> Member.initial(name, name + ":1")).toList(), "majority");
  }

  private static Ballot ballot(long n) {
    return new Ballot(n, NodeId.of("a"), 0);
  }

  private static Vote vote(long instance, long ballot) {
    return new Vote(InstanceId.of(instance), ballot(ballot), Value.SKIP);
  }

  private static Survivors.Store store(String name, long decided, Vote... votes) {
    return store(name, true, decided, decided + 1, votes);
  }

  private static Survivors.Store store(
      String name, boolean first, long decided, long firstVote, Vote... votes) {
    return new Survivors.Store(NodeId.of(name), new Incarnation(7), new DurableRecord.Checkpoint(
        1, first, Map.of(), ballot(9), Optional.empty(), InstanceId.of(firstVote),
        InstanceId.of(firstVote), Era.ZERO, KnownConfigurations.initial(ABC), ballot(1),
        InstanceId.of(decided), List.of(votes)));
  }

  private static boolean complete(boolean byLog, Survivors.Store... stores) {
    return new Survivors(List.of(stores))
        .haveAllChosen(new Quorums(name -> new MajorityPlugin()), era -> byLog);
  }

  @Test
  void aStoreWithoutAUsableStateCountsWithItsVotes() {
    Survivors.Store outvoted = store("a", 7, vote(8, 1)).withoutState();
    Survivors survivors = new Survivors(List.of(outvoted, store("b", 7)));
    assertThat(survivors.furthest().orElseThrow().id()).isEqualTo(NodeId.of("b"));
    assertThat(survivors.votes()).containsExactly(vote(8, 1));
    assertThat(complete(true, outvoted, store("b", 7))).isTrue();
    assertThat(complete(true, outvoted, store("b", 6))).isFalse();
    assertThat(new Survivors(List.of(outvoted)).furthest()).isEmpty();
  }

  @Test
  void theLongestLogGoesOnWithTheHighestVotesOfAllStores() {
    Survivors survivors = new Survivors(List.of(
        store("a", 3, vote(4, 2), vote(6, 2), vote(7, 2), vote(8, 2)),
        store("b", 5, vote(6, 1), vote(7, 3))));
    assertThat(survivors.furthest().orElseThrow().id().name()).isEqualTo("b");
    assertThat(survivors.votes()).containsExactly(vote(6, 2), vote(7, 3), vote(8, 2));
  }

  @Test
  void onlyAReadQuorumOfVotingStoresHasAllChosenValues() {
    assertThat(complete(true, store("a", 3), store("b", 5))).isTrue();
    assertThat(complete(true, store("a", 3), store("a", 5))).isFalse();
    assertThat(complete(true, store("a", 3), store("b", false, 5, 6))).isFalse();
  }

  @Test
  void anEraInAVoteNeedsItsOwnQuorum() {
    Vote change = new Vote(
        InstanceId.of(6), ballot(1), new Reconfigure(Era.ZERO, members("a", "c", "d")).encode());
    assertThat(complete(true, store("a", 5, change), store("b", 5))).isFalse();
    assertThat(complete(true, store("a", 5, change), store("c", 5))).isTrue();
  }

  @Test
  void withAMasterEachMissingMemberMayHaveGoneOnAlone() {
    assertThat(complete(false, store("a", 5), store("b", 5))).isFalse();
    assertThat(complete(false, store("a", 5), store("b", 5), store("c", 1))).isTrue();
  }

  @Test
  void aDeletedVoteIsLostUnlessALogHasItsInstance() {
    assertThat(complete(true, store("a", 5, vote(6, 1)), store("c", true, 0, 7))).isFalse();
    assertThat(complete(true, store("a", 6), store("c", true, 0, 7))).isTrue();
  }

  @Test
  void aStoreWithoutTheBeginningOfTheLogHasNoState() {
    assertThat(new Survivors(List.of(store("a", 0, vote(9, 1)))).furthest()).isEmpty();
  }
}
