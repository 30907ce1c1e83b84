package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.OlderReleaseException;
import io.synod.api.replication.Outcome;
import io.synod.testkit.fuzz.Fuzz;
import io.synod.typed.codec.Announcement;
import io.synod.typed.codec.Codec;
import io.synod.typed.codec.Internals;
import io.synod.typed.codec.ReplicatedState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas with two releases of an application stay equal while a cluster is updated. */
class ReleasesTest {
  private final Replica<ReleaseOne.Bank> old =
      new Replica<>(ReleaseOne.TYPES, new ReleaseOne.Bank(new TreeMap<>()));
  private final Replica<ReleaseTwo.Bank> updated = updated();
  private final Codec oldCodec = Internals.newCodec(ReleaseOne.TYPES);
  private final Codec newCodec = Internals.newCodec(ReleaseTwo.TYPES);

  private static Replica<ReleaseTwo.Bank> updated() {
    return new Replica<>(ReleaseTwo.TYPES, new ReleaseTwo.Bank(new TreeMap<>(), List.of()));
  }

  /** Both replicas apply the command; returns their common outcome. */
  private String both(byte[] command) throws IOException {
    String outcome = text(old.apply(command));
    assertThat(text(updated.apply(command))).isEqualTo(outcome);
    assertThat(updated.snapshot()).isEqualTo(old.snapshot());
    return outcome;
  }

  private static String text(Outcome outcome) {
    return outcome instanceof Outcome.Applied applied
        ? InstanceId.class + java.util.Arrays.toString(applied.result()) : outcome.toString();
  }

  private byte[] announcement(String replica, int version) {
    return newCodec.encode(new Announcement(replica, version, List.of("n1", "n2")));
  }

  @Test
  void bothReleasesApplyCommandsOfBoth() throws IOException {
    byte[] first = oldCodec.encode(new ReleaseOne.Deposit("a", 5, ReleaseOne.Currency.EUR));
    byte[] second = newCodec.encode(new ReleaseTwo.Deposit("a", 5, ReleaseTwo.Currency.EUR, ""));

    assertThat(second).as("a new field that is not used").isEqualTo(first);
    assertThat(both(first)).doesNotContain("Rejected");
  }

  @Test
  void bothReleasesRejectNewCommandsInTheOldVersion() throws IOException {
    for (Object command : List.of(new ReleaseTwo.Transfer("a", "b", 1),
        new ReleaseTwo.Deposit("a", 5, ReleaseTwo.Currency.EUR, "a note"),
        new ReleaseTwo.Deposit("a", 5, ReleaseTwo.Currency.GBP, ""))) {
      byte[] bytes = newCodec.encode(command);
      assertThat(both(bytes)).contains("needs version 2").contains("version 1 is active");
      bytes[1] = 1; // the sender lies about the version
      assertThat(both(bytes)).contains("the bytes are no");
    }
  }

  @Test
  @Tag("slow")
  void bothReleasesTreatEveryInputEqually() throws Exception {
    Fuzz fuzz = new Fuzz(1, List.of(
        oldCodec.encode(new ReleaseOne.Deposit("a", 5, ReleaseOne.Currency.EUR)),
        newCodec.encode(new ReleaseTwo.Deposit("b", 7, ReleaseTwo.Currency.GBP, "a note")),
        newCodec.encode(new ReleaseTwo.Transfer("a", "b", 1)),
        newCodec.encode(new ReleaseTwo.Balance("a")),
        newCodec.encode(new ReplicatedState(1, 1, new TreeMap<>(), new ReleaseTwo.Bank(
            new TreeMap<>(), List.of())))));
    fuzz.check(20_000, this::both);
  }

  @Test
  void aVersionIsActiveWhenAllReplicasHaveAnnouncedIt() {
    byte[] transfer = newCodec.encode(new ReleaseTwo.Transfer("a", "b", 0));

    updated.apply(announcement("n1", 2));
    assertThat(updated.apply(transfer)).isInstanceOf(Outcome.Rejected.class);
    updated.apply(announcement("n2", 2));
    assertThat(updated.apply(transfer)).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void clientsMayNotAnnounceVersions() {
    TypedStateMachine<ReleaseTwo.Bank> machine = new TypedStateMachine<>(
        ReleaseTwo.TYPES, new ReleaseTwo.Bank(new TreeMap<>(), List.of()));
    byte[] announcement = announcement("n1", 2);
    byte[] otherwiseEncoded = new byte[announcement.length + 1];
    System.arraycopy(announcement, 2, otherwiseEncoded, 3, announcement.length - 2);
    otherwiseEncoded[2] = (byte) (announcement[2] | 0x80);
    otherwiseEncoded[3] = 0;

    assertThat(machine.isForMembers(announcement)).isTrue();
    assertThat(machine.isForMembers(otherwiseEncoded)).isTrue();
    assertThat(machine.isForMembers(newCodec.encode(new ReleaseTwo.Transfer("a", "b", 0))))
        .isFalse();
    assertThat(machine.isForMembers(new byte[0])).isFalse();
  }

  @Test
  void anOldReplicaStopsWhenTheNewVersionIsActive() throws IOException {
    both(announcement("n1", 2));

    assertThatThrownBy(() -> old.apply(announcement("n2", 2)))
        .isInstanceOf(OlderReleaseException.class)
        .hasMessageContaining("start this node with the new release");
    updated.apply(announcement("n2", 2));
    updated.apply(newCodec.encode(
        new ReleaseTwo.Deposit("a", 5, ReleaseTwo.Currency.EUR, "a note")));
    byte[] snapshot = updated.snapshot();
    assertThatThrownBy(() -> old.restore(snapshot)).isInstanceOf(IOException.class)
        .hasMessageContaining("new release");
  }

  @Test
  void theNewReleaseContinuesFromASnapshotOfTheOldOne() throws IOException {
    List<byte[]> commands = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      commands.add(oldCodec.encode(new ReleaseOne.Deposit("a" + i, i, ReleaseOne.Currency.USD)));
    }
    commands.forEach(old::apply);

    updated.restore(old.snapshot());

    assertThat(updated.client().query(new ReleaseTwo.Balance("a9"))).isEqualTo(9);
    both(commands.get(3));
  }
}
