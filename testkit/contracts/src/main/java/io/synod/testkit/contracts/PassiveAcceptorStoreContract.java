package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Ballot;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Vote;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.passive.ProcessNote;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Activated;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.DurableRecord.DecidedUpTo;
import io.synod.api.storage.DurableRecord.PeerStoreSeen;
import io.synod.api.storage.DurableRecord.Promised;
import io.synod.api.storage.DurableRecord.StoredPhase1c;
import io.synod.api.storage.DurableRecord.Voted;
import io.synod.api.storage.StorageException;
import io.synod.codec.KryoCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The properties of every plugin for passive acceptors. */
public abstract class PassiveAcceptorStoreContract extends PassiveFixture {
  private static final int ROUNDS = 100;
  private static final long TIMEOUT_SECONDS = 120;
  private static final Ballot LOW = ballot(3, ONE);
  private static final Ballot HIGH = ballot(5, TWO);

  @Test
  void thePluginIsFoundAndDescribed() {
    assertThat(tested().slot()).isEqualTo(Slot.PASSIVE);
    assertThat(tested().name()).isEqualTo(address().getScheme());
    assertThat(tested().description()).isNotBlank();
    assertThat(tested().validationError(address())).isEmpty();
    assertThat(ServiceLoader.load(Plugin.class).stream().map(ServiceLoader.Provider::type)
        .anyMatch(type -> type == plugin().getClass())).as("META-INF/services")
        .isEqualTo(isService());
  }

  /** Whether the plugin is found on the class path, as every plugin for users must be. */
  protected boolean isService() {
    return true;
  }

  @Test
  void aNewStoreIsEmptyAndHasTheGivenIncarnation() throws Exception {
    PassiveAcceptorStore store = open(ONE);
    assertThat(store.incarnation()).isEqualTo(FIRST);
    assertThat(amount(store.own())).isEqualTo(MergedBlocks.EMPTY);
    assertThat(look(store)).isEqualTo(MergedBlocks.EMPTY);
  }

  @Test
  void eachProcessFindsItsOwnLastNoteIfThePluginKeepsNotes() throws Exception {
    byte[] last = new byte[ProcessNote.MAX_BYTES];
    last[last.length - 1] = 2;
    try (PassiveAcceptorStore store = openByPlugin(ONE)) {
      if (store.note().isEmpty()) {
        assertThat(tested().keepsNotes()).as("keepsNotes").isFalse();
        return;
      }
      ProcessNote note = store.note().orElseThrow();
      assertThat(note.read()).isEmpty();
      note.write(new byte[] {1});
      note.write(last);
      assertThat(look(store)).as("the acceptor").isEqualTo(MergedBlocks.EMPTY);
    }
    try (PassiveAcceptorStore one = openByPlugin(ONE);
        PassiveAcceptorStore two = openByPlugin(TWO)) {
      assertThat(one.note().orElseThrow().read().orElseThrow()).isEqualTo(last);
      assertThat(two.note().orElseThrow().read()).isEmpty();
    }
  }

  @Test
  void theFirstClusterThatClaimsTheAcceptorKeepsItIfThePluginKeepsIds() throws Exception {
    ClusterId first = new ClusterId(-7);
    try (PassiveAcceptorStore store = openByPlugin(ONE)) {
      if (store.claim(ClusterId.NONE).isEmpty()) {
        return;
      }
      assertThat(store.claim(first)).contains(first);
    }
    try (PassiveAcceptorStore other = openByPlugin(TWO)) {
      assertThat(other.claim(new ClusterId(8))).contains(first);
      assertThat(other.claim(ClusterId.NONE)).contains(first);
    }
  }

  /** As a node does. A subclass may wrap the stores of {@code open}, and drop their notes. */
  private PassiveAcceptorStore openByPlugin(NodeId process) throws StorageException {
    return tested().open(address(), new Plugins.PassiveClient(CLUSTER, process, DISK, FIRST),
        new KryoCodec(), settings(), task -> new Thread(task).start());
  }

  @Test
  void allProcessesUseTheFirstIncarnation() throws Exception {
    open(ONE).close();
    assertThat(open(CLUSTER, ONE, DISK, new Incarnation(98)).incarnation()).isEqualTo(FIRST);
    assertThat(open(CLUSTER, TWO, DISK, new Incarnation(99)).incarnation()).isEqualTo(FIRST);
  }

  @Test
  void twoProcessesCreateTheSameStoreConcurrently() throws Exception {
    List<Incarnation> seen = atOnce(
        () -> open(CLUSTER, ONE, DISK, new Incarnation(98)).incarnation(),
        () -> open(CLUSTER, TWO, DISK, new Incarnation(99)).incarnation());
    assertThat(seen.get(0)).isEqualTo(seen.get(1))
        .isIn(new Incarnation(98), new Incarnation(99));
  }

  @Test
  void aStoreOfAnotherClusterOrMemberIsRefused() throws Exception {
    open(ONE).close();
    assertThatThrownBy(() -> open("elsewhere", TWO, DISK, FIRST))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("elsewhere").hasMessageContaining(CLUSTER);
    assertThatThrownBy(() -> open(CLUSTER, TWO, NodeId.of("d2"), FIRST))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("d1").hasMessageContaining("d2");
    assertThat(open(ONE).incarnation()).as("and is not touched").isEqualTo(FIRST);
  }

  @Test
  void aProcessReadsItsOwnRecordsAfterReopening() throws Exception {
    List<DurableRecord> records = List.of(
        new PeerStoreSeen(ONE, FIRST), new Promised(LOW), phase1c(LOW, 4, "x", "y"),
        voted(LOW, 6, "a", "b", "c"), new Activated(new Era(1), CONFIGURATION),
        new DecidedUpTo(InstanceId.of(4)));
    PassiveAcceptorStore store = open(ONE);
    for (DurableRecord record : records) {
      write(store, record);
    }
    store.close();
    List<DurableRecord> own = open(ONE).own();
    assertThat(amount(own)).isEqualTo(amount(records));
    assertThat(own).contains(new PeerStoreSeen(ONE, FIRST));
    assertThat(amount(own).votes()).containsExactly(
        new Vote(InstanceId.of(5), LOW, value("y")), new Vote(InstanceId.of(6), LOW, value("a")),
        new Vote(InstanceId.of(7), LOW, value("b")), new Vote(InstanceId.of(8), LOW, value("c")));
  }

  @Test
  void otherProcessesReadTheRecordsOfAClosedOne() throws Exception {
    List<DurableRecord> records = List.of(
        phase1c(LOW, 2, "x"), voted(LOW, 3, "a"), new Activated(new Era(1), CONFIGURATION));
    PassiveAcceptorStore one = open(ONE);
    PassiveAcceptorStore two = open(TWO);
    write(one, records.toArray(DurableRecord[]::new));
    assertThat(look(two)).isEqualTo(amount(records));
    one.close();
    two.close();
    assertThat(look(open(TWO))).isEqualTo(amount(records));
  }

  @Test
  void votesAreReadOnlyOnRequest() throws Exception {
    write(open(ONE), phase1c(LOW, 3, "x"), voted(LOW, 4, "a"),
        new Activated(new Era(1), CONFIGURATION), new DecidedUpTo(InstanceId.of(3)));
    assertThat(write(open(TWO))).isEqualTo(new MergedBlocks(LOW, new Era(1), new Era(1),
        InstanceId.of(4), InstanceId.of(4), Map.of(), List.of()));
  }

  @Test
  void votesAreReadFromTheRequestedInstanceOn() throws Exception {
    write(open(ONE), voted(LOW, 1, "a", "b", "c"));
    MergedBlocks merged = open(TWO).writeThenRead(
        new BlockUpdate(Ballot.BOTTOM, List.of(), Optional.of(InstanceId.of(3))));
    assertThat(merged.votes()).containsExactly(new Vote(InstanceId.of(3), LOW, value("c")));
  }

  @Test
  void aWriterInALowerBallotSeesTheHigherPromise() throws Exception {
    PassiveAcceptorStore one = open(ONE);
    PassiveAcceptorStore two = open(TWO);
    assertThat(write(one, new Promised(LOW)).promised()).isLessThanOrEqualTo(LOW);
    write(two, new Promised(HIGH));
    MergedBlocks seen =
        one.writeThenRead(new BlockUpdate(LOW, List.of(voted(LOW, 1, "a")), Optional.empty()));
    assertThat(seen.promised()).isEqualTo(HIGH);
  }

  @Test
  void theVoteOfTheHighestBallotCounts() throws Exception {
    PassiveAcceptorStore one = open(ONE);
    PassiveAcceptorStore two = open(TWO);
    write(two, voted(HIGH, 1, "a", "b"));
    one.writeThenRead(new BlockUpdate(LOW, List.of(voted(LOW, 2, "x", "y")), Optional.empty()));
    PassiveAcceptorStore three = open(NodeId.of("n3"));
    MergedBlocks merged = look(three);
    assertThat(merged.promised()).isEqualTo(HIGH);
    assertThat(merged.votes()).startsWith(new Vote(InstanceId.FIRST, HIGH, value("a")),
        new Vote(InstanceId.of(2), HIGH, value("b")));
    assertThat(merged.votes().subList(2, merged.votes().size()))
        .as("a refused step may leave a vote where there was none")
        .isSubsetOf(new Vote(InstanceId.of(3), LOW, value("y")));
  }

  @Test
  void aCheckpointReplacesEarlierRecords() throws Exception {
    PassiveAcceptorStore one = open(ONE);
    write(one, new Promised(LOW), voted(LOW, 1, "a", "b", "c"));
    Checkpoint checkpoint = new Checkpoint(0, false, Map.of(ONE, FIRST), LOW, Optional.empty(),
        InstanceId.of(2), InstanceId.of(2), new Era(1),
        new KnownConfigurations(new Era(1), new Era(1), Map.of(new Era(1), CONFIGURATION)),
        Ballot.BOTTOM, InstanceId.FIRST, List.of(new Vote(InstanceId.of(3), LOW, value("c"))));
    write(one, voted(LOW, 4, "lost"), checkpoint, voted(LOW, 5, "e"));
    MergedBlocks expected = amount(List.of(checkpoint, voted(LOW, 5, "e")));
    assertThat(look(open(TWO))).isEqualTo(expected);
    one.close();
    assertThat(amount(open(ONE).own())).isEqualTo(expected);
  }

  @Test
  void concurrentStepsAndCheckpointsAreReadWithoutGaps() throws Exception {
    PassiveAcceptorStore one = open(ONE);
    PassiveAcceptorStore two = open(TWO);
    atOnce(
        () -> {
          for (int i = 1; i <= rounds(); i++) {
            write(one, i % 10 == 0 ? checkpoint(i) : voted(LOW, i, "v" + i));
          }
          return null;
        },
        () -> {
          long last = 0;
          while (last < rounds()) {
            MergedBlocks merged = look(two);
            long seen = merged.votes().isEmpty() ? merged.firstVote().number() - 1
                : merged.votes().get(merged.votes().size() - 1).instance().number();
            assertThat(seen).as("the last instance read never decreases")
                .isGreaterThanOrEqualTo(last);
            assertThat(merged.votes()).as("holes")
                .hasSize((int) (seen - merged.firstVote().number() + 1));
            last = seen;
          }
          return null;
        });
  }

  private static Checkpoint checkpoint(long upTo) {
    InstanceId next = InstanceId.of(upTo + 1);
    return new Checkpoint(0, false, Map.of(), LOW, Optional.empty(), next, next, Era.ZERO,
        new KnownConfigurations(Era.ZERO, Era.ZERO, Map.of()), Ballot.BOTTOM, InstanceId.of(upTo),
        List.of());
  }

  /** How often two processes write at the same time; fewer if each step takes long. */
  protected int rounds() {
    return ROUNDS;
  }

  @Test
  void oneOfTwoConcurrentStepsSeesTheOther() throws Exception {
    CyclicBarrier start = new CyclicBarrier(2);
    List<List<Ballot>> seen = atOnce(
        () -> promises(open(ONE), ONE, start), () -> promises(open(TWO), TWO, start));
    for (int i = 0; i < rounds(); i++) {
      boolean bySecond = !seen.get(1).get(i).before(ballot(i + 1, ONE));
      boolean byFirst = !seen.get(0).get(i).before(ballot(i + 1, TWO));
      assertThat(byFirst || bySecond).as("round " + (i + 1) + ": both saw nothing").isTrue();
    }
  }

  private List<Ballot> promises(PassiveAcceptorStore store, NodeId self, CyclicBarrier start)
      throws Exception {
    List<Ballot> seen = new ArrayList<>();
    for (int i = 1; i <= rounds(); i++) {
      start.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      Ballot ballot = ballot(i, self);
      DurableRecord record = i % 2 == 0 ? new Promised(ballot) : voted(ballot, 1, "v" + self);
      Optional<InstanceId> from = i % 3 == 0 ? ALL : Optional.empty();
      seen.add(store.writeThenRead(new BlockUpdate(ballot, List.of(record), from)).promised());
    }
    return seen;
  }

  private static <T> List<T> atOnce(Callable<T> one, Callable<T> two) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      Future<T> first = threads.submit(one);
      Future<T> second = threads.submit(two);
      List<T> results = new ArrayList<>();
      results.add(first.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
      results.add(second.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
      return results;
    } finally {
      threads.shutdownNow();
    }
  }

  private static StoredPhase1c phase1c(Ballot ballot, long low, String... window) {
    Voted values = voted(ballot, low, window);
    return new StoredPhase1c(
        new Phase1c(ballot, new Era(1), CONFIGURATION, InstanceId.of(low), values.values()));
  }
}
