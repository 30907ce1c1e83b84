package io.synod.reconfig.change;

import static io.synod.api.membership.ChangeOutcome.Refused.Kind.BUSY;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.N4;
import static io.synod.testkit.fake.LayerHarness.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Role;
import io.synod.reconfig.ChangeSettings;
import io.synod.testkit.fake.LayerHarness;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A change waits until its new stores have caught up, and names exactly those. */
class JoiningStoresTest extends CoordinatorFixture {
  @Test
  void aNewMemberThatDoesNotCatchUpIsRefused() {
    broadcast.heard(N4, 8, FOURTH, Era.ZERO);
    change(WANTED);
    harness.advance(1000);
    assertThat(refusal()).isEqualTo("not in time: waiting for new members to catch up:"
        + " n4 has learned up to instance 8 of 9");
  }

  @Test
  void aNewMemberCanJoinWhileTheLogGrows() {
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    reconfiguration.change(Era.ZERO, WANTED, outcomes::add);
    for (int i = 10; i < 40; i++) {
      broadcast.decided(i);
      broadcast.heard(N4, i - 1L, FOURTH, Era.ZERO);
      harness.advance(20);
    }
    assertThat(broadcast.changes()).hasSize(1);
  }

  @Test
  void existingMembersNeedNotCatchUp() {
    broadcast.heard(N2, 1, FOUND, Era.ZERO);
    change(LayerHarness.members("n1", "n2"));
    assertThat(broadcast.changes()).hasSize(1);
  }

  @Test
  void aLearnerIsNotWaitedFor() {
    List<Member> members = new ArrayList<>(THREE.members());
    members.add(new Member(
        N4, Incarnation.FIRST_STORE, URI.create("node://n4:1"), Role.LEARNER));
    change(new Configuration(members, "majority"));
    assertThat(broadcast.changes()).hasSize(1);
  }

  @Test
  void aChangeNamesOnlyTheStoresOfNewMembers() {
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    change(WANTED);
    Configuration proposed = chosen();
    assertThat(proposed.member(N4).orElseThrow().incarnation()).isEqualTo(FOURTH);
    assertThat(proposed.member(N2)).isEqualTo(THREE.member(N2));
  }

  @Test
  void theNewStoreOfAMemberIsNamedWhenItHasCaughtUp() {
    broadcast.heard(N2, 8, WIPED, Era.ZERO);
    change(THREE);
    assertThat(broadcast.changes()).as("its new store has not caught up").isEmpty();
    broadcast.heard(N2, 9, WIPED, Era.ZERO);
    harness.advance(20);
    Configuration proposed = chosen();
    assertThat(proposed.member(N2).orElseThrow().incarnation()).isEqualTo(WIPED);
    assertThat(proposed.member(N3)).isEqualTo(THREE.member(N3));
  }

  /** As after the loss of a disk: n2 is to get the vote with the store that answers now. */
  private void replaceN2ByItself() {
    Change change = new Change.Replace(N2, Seat.of(THREE.member(N2).orElseThrow()));
    reconfiguration.change(Era.ZERO, change.applyTo(THREE), outcomes::add);
  }

  @Test
  void aReplacementWaitsForTheNewStore() {
    broadcast.silent(N2);
    replaceN2ByItself();
    harness.advance(500);
    assertThat(outcomes).isEmpty();
    assertThat(broadcast.changes()).as("only the old store was heard, before").isEmpty();
    broadcast.heard(N2, 9, FOUND, Era.ZERO);
    broadcast.speaks(N2);
    harness.advance(100);
    assertThat(broadcast.changes()).as("the old store still answers").isEmpty();
    broadcast.heard(N2, 9, WIPED, Era.ZERO);
    harness.advance(20);
    assertThat(chosen().member(N2).orElseThrow().incarnation()).isEqualTo(WIPED);
  }

  @Test
  void aReplacementByTheSameStoreIsRefused() {
    reconfiguration = reconfiguration(harness.context(
        SETTINGS.with(ChangeSettings.MEMBERSHIP_TIMEOUT, Duration.ofMinutes(5))));
    replaceN2ByItself();
    harness.advance(3_100);
    assertThat(refusal()).isEqualTo("this would change nothing: [n2] answers with the store that"
        + " already has the vote");
  }

  @Test
  void aMemberKeepsItsStoreAtANewAddress() {
    Change change = new Change.Replace(N2, Seat.parse("n2@elsewhere:1"));
    change(change.applyTo(THREE));
    Configuration proposed = chosen();
    assertThat(proposed.member(N2).orElseThrow().displayAddress()).isEqualTo("elsewhere:1");
    assertThat(proposed.member(N2).orElseThrow().incarnation()).isEqualTo(Incarnation.FIRST_STORE);
  }

  @Test
  void aReportFromTheFormerAddressOfAPassiveAcceptorNamesNoStore() {
    NodeId disk = NodeId.of("d1");
    Configuration before = new Change.Add(Seat.parse("d1@disk:///old")).applyTo(THREE);
    tracker.reachable(before);
    broadcast.heard(disk, 0, FOUND, Era.ZERO);
    broadcast.silent(disk);
    assertThat(tracker.store(disk)).contains(FOUND);

    tracker.reachable(new Change.Replace(disk, Seat.parse("d1@disk:///new")).applyTo(before));

    assertThat(tracker.store(disk)).isEmpty();
  }

  @Test
  void anEraWithTheOldStoreIsNotTheReplacement() {
    configurations.decided(new Reconfigure(Era.ZERO, THREE).encode());
    configurations.activate(ONE, configurations.configuration(ONE));
    replaceN2ByItself();
    assertThat(outcomes)
        .containsExactly(new ChangeOutcome.Refused("the last era is 1, not 0", BUSY));
  }
}
