package io.synod.reconfig.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.NodeId;
import io.synod.testkit.fake.LayerHarness;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EarlierRequestsTest {
  private static final Configuration NOW = LayerHarness.members("n1", "n2", "n3");
  private static final Seat N4 = Seat.parse("n4@n4:1");

  static Stream<Change> relative() {
    return Stream.of(new Change.Add(N4), new Change.Remove(NodeId.of("n1")),
        new Change.Replace(NodeId.of("n1"), N4), new Change.Quorum("all"),
        new Change.Mode(ConsensusMode.CLASSIC));
  }

  static Stream<Change> all() {
    return Stream.concat(relative(), Stream.of(
        new Change.SetMembers(List.of(N4)), new Change.SetWithQuorum(List.of(N4), "all")));
  }

  private static Optional<String> computedFrom(Configuration base, Change change) {
    return EarlierRequests.unnamed(change.text() + ": waiting for n3", NOW, change.applyTo(base));
  }

  @ParameterizedTest
  @MethodSource("all")
  void aChangeOfThePresentConfigurationPasses(Change change) {
    assertThat(computedFrom(NOW, change)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("relative")
  void aChangeOfFormerMembersIsFound(Change change) {
    assertThat(computedFrom(LayerHarness.members("n1", "n2"), change)).contains("the members [n3]");
  }

  @ParameterizedTest
  @MethodSource("all")
  void aChangeOfFormerQuorumsIsFoundUnlessItNamesThem(Change change) {
    assertThat(computedFrom(NOW.quorum("flexible:read=3"), change).isEmpty())
        .isEqualTo(change.text().contains("quorum"));
  }
}
