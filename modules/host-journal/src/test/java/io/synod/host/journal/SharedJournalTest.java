package io.synod.host.journal;

import static io.synod.host.journal.Disks.LIMITS;
import static io.synod.host.journal.Disks.bytes;
import static io.synod.host.journal.Disks.replayed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SharedJournalTest {
  private static final int SEEDS = Integer.getInteger("seeds", 20);
  private static final int ACTIONS = 1_500;

  private final Disks disks = new Disks();
  private SharedJournal shared;
  private Journal busy;

  @BeforeEach
  void start() throws StorageException {
    shared = disks.recover();
    busy = opened(1);
  }

  private Journal opened(long owner) throws StorageException {
    Journal view = shared.view(owner);
    replayed(view);
    return view;
  }

  /** Writes about 300 bytes in each round, and drops them. */
  private void work(int rounds) throws StorageException {
    for (int i = 0; i < rounds; i++) {
      busy.append(bytes("x".repeat(150)));
      busy.dropBefore(busy.appendCheckpoint(bytes("checkpoint")));
      Disks.collectAll(shared);
    }
  }

  private List<String> withAnIdleOwnerInTheColdJournal() throws StorageException {
    Journal idle = opened(2);
    List<String> written =
        List.of(idle.append(bytes("promise")) + ":promise", idle.append(bytes("vote")) + ":vote");
    work(20);
    assertThat(disks.cold().records).hasSize(3);
    return written;
  }

  @Test
  void eachReplayEqualsThatOfAPrivateJournal() {
    long first = Long.getLong("seed", 0);
    for (long seed = first; seed < first + SEEDS; seed++) {
      RandomHost host = new RandomHost(seed, Set.of());
      assertThatCode(() -> host.run(ACTIONS)).as("seed %d", seed).doesNotThrowAnyException();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ORIGINALS", "COPIES", "REACH"})
  void eachForceOfACollectionIsNeeded(Step.Purpose unforced) {
    assertThatThrownBy(() -> {
      for (long seed = 0; seed < 500; seed++) {
        new RandomHost(seed, Set.of(unforced)).run(ACTIONS);
      }
    }).isInstanceOfAny(StorageException.class, AssertionError.class);
  }

  @Test
  void anIdleOwnerKeepsNoOldRecordsOfABusyOne() throws Exception {
    List<String> written = withAnIdleOwnerInTheColdJournal();
    for (int i = 0; i < 200; i++) {
      work(1);
      assertThat(disks.main().bytes() + disks.cold().bytes()).isLessThan(LIMITS.collectAbove());
    }
    assertThat(replayed(disks.recover().view(2))).isEqualTo(written);
  }

  @Test
  void aViewReadsItsOwnRecordsInBothJournals() throws Exception {
    Journal idle = opened(2);
    idle.append(bytes("before"));
    long cold = idle.append(bytes("cold"));
    work(20);
    long main = idle.append(bytes("main"));
    busy.append(bytes("of another owner"));
    idle.sync(new Journal.SyncListener() {
      @Override
      public void durable(long position) {}

      @Override
      public void failed(StorageException cause) {
        throw new AssertionError(cause);
      }
    });
    idle.append(bytes("not durable"));
    Map<Long, ByteBuffer> found = new TreeMap<>();

    idle.reader().orElseThrow().read(cold, main + 1, found::put);

    assertThat(found).isEqualTo(Map.of(cold, bytes("cold"), main, bytes("main")));
  }

  @Test
  void theColdJournalStaysBoundedWhileASlowOwnerDropsLate() throws Exception {
    Journal slow = opened(2);
    for (int i = 0; i < 50; i++) {
      slow.dropBefore(slow.appendCheckpoint(bytes("y".repeat(200))));
      work(10);
      assertThat(disks.cold().bytes()).isBetween(1L, 3 * LIMITS.span());
    }
  }

  @Test
  void ownersThatDropInTimeCauseNoReadAndNoCopy() throws Exception {
    for (int i = 0; i < 200; i++) {
      work(1);
      assertThat(disks.main().bytes()).isLessThan(LIMITS.span());
    }
    assertThat(disks.main().recordsRead).isZero();
    assertThat(disks.cold().records).isEmpty();
  }

  @Test
  void onlyTheLivePartOfTheOldRecordsIsRead() throws Exception {
    withAnIdleOwnerInTheColdJournal();
    work(200);
    assertThat(disks.main().recordsRead).isEqualTo(2);
    assertThat(disks.cold().recordsRead).isZero();
  }

  @Test
  void theRecordsOfARemovedOwnerLeaveTheColdJournal() throws Exception {
    Journal gone = opened(2);
    gone.append(bytes("z".repeat(1_000)));
    work(20);
    assertThat(disks.cold().bytes()).isGreaterThan(1_000);
    shared.remove(2);
    work(20);
    assertThat(disks.cold().bytes()).isLessThan(100);
    assertThat(shared.keptBytes(2)).isZero();
    assertThatThrownBy(() -> gone.append(bytes("late"))).hasMessageContaining("was removed");
    assertThatThrownBy(() -> disks.recover().view(2)).hasMessageContaining("was removed");
  }

  @Test
  void aReplayReadsOnlyAPieceAheadOfItsVisitor() throws Exception {
    for (int i = 0; i < 100; i++) {
      busy.append(bytes("x".repeat(100)));
    }
    shared.sync(Disks.NOBODY);
    List<Long> read = new ArrayList<>();
    disks.recover().view(1).replay((position, bytes) -> read.add(disks.main().recordsRead));
    assertThat(read).hasSize(100).first().matches(records -> records > 0 && records < 10);
  }

  @Test
  void aRecordThatChangesAfterTheRecoveryIsRefused() throws Exception {
    long position = busy.append(bytes("promise"));
    shared.sync(Disks.NOBODY);
    Journal view = disks.recover().view(1);
    disks.main().records.get(position)[SharedRecord.HEADER - 1] = 3; // another owner
    assertThatThrownBy(() -> replayed(view)).hasMessageContaining("damaged");
  }

  @Test
  void garbageGoesBeforeTheLimitIfTheDiskHasNoRoom() throws Exception {
    long idle = opened(2).append(bytes("promise"));
    work(4);
    assertThat(disks.main().records).containsKey(idle);
    shared.roomLeft(0);
    Disks.collectAll(shared);
    assertThat(disks.main().records).doesNotContainKey(idle);
  }

  @Test
  void aFullDiskGetsCopiesOfOneSpanAtATime() throws Exception {
    for (int i = 0; i < 100; i++) {
      busy.append(bytes("x".repeat(100)));
    }
    shared.roomLeft(0);
    Disks.complete(shared.collect().orElseThrow());
    assertThat(disks.cold().bytes()).isBetween(1L, LIMITS.span());
  }

  @Test
  void aLostOrShortenedColdJournalIsRefused() throws Exception {
    withAnIdleOwnerInTheColdJournal();
    disks.cold().records.pollLastEntry();
    assertThatThrownBy(disks::recover)
        .hasMessageContainingAll("1 to 3", "has 1 to 2", "keep the directory");
    disks.cold().records.clear();
    assertThatThrownBy(disks::recover).hasMessageContainingAll("cold journal", "none of them");
  }

  @Test
  void aMainJournalThatIsOlderThanTheColdOneIsRefused() throws Exception {
    withAnIdleOwnerInTheColdJournal();
    assertThatThrownBy(new Disks(new FakeJournal(), disks.cold())::recover)
        .hasMessageContaining("the main journal ends before it");
  }

  @Test
  void aMissingCheckpointIsRefused() throws Exception {
    busy.append(bytes("old"));
    long checkpoint = busy.appendCheckpoint(bytes("checkpoint"));
    busy.dropBefore(checkpoint);
    disks.main().records.remove(checkpoint);
    assertThatThrownBy(disks::recover).hasMessageContaining("needs its checkpoint");
  }

  @Test
  void aCollectionThatMissesALiveRecordDeletesNothing() throws Exception {
    long position = opened(2).append(bytes("promise"));
    disks.main().records.get(position)[SharedRecord.HEADER - 1] = 3; // another owner
    assertThatThrownBy(() -> work(20)).hasMessageContaining("damaged");
    assertThat(disks.main().records).containsKey(position);
  }

  @Test
  void anUnknownVersionIsNotCalledDamage() throws Exception {
    disks.main().records.get(busy.append(bytes("a")))[0] = 2;
    assertThatThrownBy(disks::recover).hasMessageContaining("format version 2")
        .hasMessageNotContaining("damaged");
  }

  @Test
  void aJournalWithoutAReaderIsRefused() {
    Journal plain = new ForwardingJournal(new FakeJournal()) {
      @Override
      public Optional<Reader> reader() {
        return Optional.empty();
      }
    };
    assertThatThrownBy(() -> SharedJournal.recover(plain, disks.cold(), LIMITS))
        .hasMessageContaining("does not implement reader()");
  }

  @Test
  void aViewRefusesWhatAJournalRefuses() throws Exception {
    Journal other = shared.view(2);
    assertThatThrownBy(() -> other.append(bytes("a"))).hasMessageContaining("replayed");
    assertThatThrownBy(() -> replayed(busy)).hasMessageContaining("once");
    assertThatThrownBy(() -> shared.view(1)).hasMessageContaining("in use");
    replayed(other);
    long foreign = other.appendCheckpoint(bytes("a"));
    long plain = busy.append(bytes("b"));
    assertThatThrownBy(() -> busy.dropBefore(foreign)).hasMessageContaining("not a checkpoint");
    assertThatThrownBy(() -> busy.dropBefore(plain)).hasMessageContaining("not a checkpoint");
    busy.close();
    assertThatThrownBy(() -> busy.append(bytes("c"))).hasMessageContaining("not open");
  }
}
