package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.Outcome;
import io.synod.typed.codec.Announcement;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A version becomes active when the replicas that the log names have announced it. */
class ActivationTest {
  private final SharedLog log = new SharedLog("n1", "n2", "n3");

  private static Replica<ReleaseOne.Bank> old() {
    return new Replica<>(ReleaseOne.TYPES, new ReleaseOne.Bank(new TreeMap<>()));
  }

  private static Replica<ReleaseTwo.Bank> updated() {
    return new Replica<>(
        ReleaseTwo.TYPES.announcedManually(), new ReleaseTwo.Bank(new TreeMap<>(), List.of()));
  }

  @BeforeEach
  void updateTwoOfThree() {
    log.start("n1", old());
    log.start("n3", old());
    log.settle();
    for (String name : List.of("n1", "n2")) {
      log.start(name, updated());
      log.announce(name, "n1", "n2", "n3");
    }
  }

  private boolean isActive() {
    log.settle();
    return log.submit("n1", ReleaseTwo.TYPES.encode(new ReleaseTwo.Transfer("a", "b", 0))).get(0)
        instanceof Outcome.Applied;
  }

  @Test
  void aReplicaThatKnowsTooFewMembersActivatesNothing() {
    log.announce("n2", "n1", "n2");

    assertThat(isActive()).isFalse();
  }

  @Test
  void theLastAnnouncementActivatesAlsoIfItNamesAFormerMember() {
    log.start("n3", updated());
    log.settle();
    log.announce("n3", "n3", "gone");

    assertThat(isActive()).isTrue();
  }

  @Test
  void theRemovalOfTheLastOldReplicaActivates() {
    assertThat(isActive()).isFalse();
    log.stop("n3");
    log.members("n1", "n2");

    assertThat(isActive()).isTrue();
  }

  @Test
  void aNewMemberMustAnnounceToo() {
    log.stop("n3");
    log.members("n1", "n2", "n4");
    assertThat(isActive()).isFalse();

    log.start("n4", updated());
    log.announce("n4", "n1", "n2", "n4");

    assertThat(isActive()).isTrue();
  }

  @Test
  void aReplicaThatGoesBackWithdrawsItsAnnouncement() {
    log.start("n2", old());
    log.settle();
    log.start("n3", updated());
    log.announce("n3", "n1", "n2", "n3");

    assertThat(isActive()).isFalse();
  }

  @Test
  void announcementsAndMembersAreInTheSnapshot() throws IOException {
    log.settle();
    Replica<ReleaseTwo.Bank> restored = updated();
    restored.restore(log.start("n2", updated()).snapshot());
    byte[] transfer = ReleaseTwo.TYPES.encode(new ReleaseTwo.Transfer("a", "b", 0));

    restored.apply(ReleaseTwo.TYPES.encode(new Announcement("n2", 2, List.of("n2"))));
    assertThat(restored.apply(transfer)).isInstanceOf(Outcome.Rejected.class);
    restored.apply(ReleaseTwo.TYPES.encode(new Announcement("n3", 2, List.of("n3"))));
    assertThat(restored.apply(transfer)).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void aVersionCanChangeOnlyUntilItIsActive() {
    Types<ReleaseTwo.Bank> noTransfers = Types.of(1, ReleaseTwo.Bank.class)
        .add(2, ReleaseTwo.Deposit.class).add(3, ReleaseTwo.Currency.class).version(2);
    ReleaseTwo.Bank empty = new ReleaseTwo.Bank(new TreeMap<>(), List.of());
    log.start("n1", new Replica<>(noTransfers, empty));
    log.settle();
    log.start("n1", updated());
    log.settle();
    log.start("n3", updated());
    log.announce("n3", "n1", "n2", "n3");

    assertThat(isActive()).isTrue();
    assertThatThrownBy(() -> log.start("n2", new Replica<>(noTransfers, empty)))
        .hasMessageContaining("Transfer (number 5) belongs to version 2 and is missing");
  }

  @Test
  void theFirstLayoutIsNotThatOfALeaderWhoseReleaseIsOver() {
    SharedLog early = new SharedLog("n1", "n2");
    early.start("n1", old());
    byte[] late = early.dueAt("n1").orElseThrow();
    early.start("n1", updated());
    early.announce("n1", "n1");

    early.note(late);

    assertThat(early.dueAt("n1")).isPresent();
  }
}
