package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Learned;
import io.synod.api.storage.DurableRecord.Voted;
import io.synod.api.storage.StorageException;
import io.synod.testkit.fake.LayerHarness;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JournalValuesTest {
  private static final Ballot ANY = new Ballot(1, LayerHarness.N1, 0);
  private static final int RECORD_BYTES = 100;

  private final LayerHarness harness = new LayerHarness();
  private final List<DurableRecord> records = new ArrayList<>();
  private final List<Long> visited = new ArrayList<>();
  private final JournalValues journal = new JournalValues(harness, this::run, 2 * RECORD_BYTES);

  private void run(JournalValues.Work work) {
    try {
      work.run((first, last, visitor) -> {
        for (long position = first; position <= last; position++) {
          visited.add(position);
          visitor.accept(records.get((int) position - 1));
        }
      }).run();
    } catch (StorageException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void append(DurableRecord record) {
    records.add(record);
    journal.add(record, records.size(), RECORD_BYTES);
  }

  private static List<Value> values(int... numbers) {
    return IntStream.of(numbers).mapToObj(i -> Batch.encode(i, List.of(new byte[1000]))).toList();
  }

  private List<Value> read(long from, long upTo, int maxBytes) {
    List<Value> found = new ArrayList<>();
    journal.read(at(from), at(upTo), maxBytes, found::addAll);
    harness.forced();
    harness.forced();
    return found;
  }

  @Test
  void aLearnedValueCountsBeforeAllVotesAndOtherwiseTheLastVote() {
    append(new Voted(ANY, at(1), values(1, 92, 93, 94, 5)));
    append(new Learned(at(2), values(2)));
    append(new DurableRecord.StoredPhase1c(
        new Phase1c(ANY, Era.ZERO, LayerHarness.THREE, at(2), values(82, 3))));
    append(new Voted(ANY, at(4), values(4)));

    assertThat(read(1, 4, Integer.MAX_VALUE)).isEqualTo(values(1, 2, 3, 4));
  }

  @Test
  void aReadIsBoundedAndTakesOnlyTheSpansThatItNeeds() {
    IntStream.rangeClosed(1, 100).forEach(i -> append(new Voted(ANY, at(i), values(i))));
    append(new Learned(at(52), values(152)));

    assertThat(read(51, 100, 2500)).isEqualTo(values(51, 152));
    assertThat(visited).containsExactly(51L, 52L, 53L, 54L, 101L);
    assertThat(read(7, 100, 1)).isEqualTo(values(7));
  }

  @Test
  void aReadWaitsForTheRecordsOfItsTurnAndTakesNoneThatIsNotDurable() {
    append(new Voted(ANY, at(1), values(91)));
    append(new Voted(ANY, at(2), values(2)));
    List<Value> found = new ArrayList<>();
    journal.read(at(1), at(2), Integer.MAX_VALUE, found::addAll);
    append(new Learned(at(1), values(1)));
    harness.forced();
    append(new Voted(ANY, at(3), values(3)));
    harness.forced();

    assertThat(found).isEqualTo(values(1, 2));
    assertThat(visited).containsExactly(1L, 2L, 3L);
  }

  @Test
  void afterADropOnlyWhatFollowsTheCheckpointIsThere() {
    append(new Voted(ANY, at(1), values(1, 2)));
    assertThat(journal.has(at(1))).isTrue();
    append(new DurableRecord.Checkpoint(1, true, Map.of(), ANY, Optional.empty(), at(2), at(2),
        Era.ZERO, KnownConfigurations.initial(LayerHarness.THREE), ANY, at(1),
        List.of(new Vote(at(2), ANY, values(2).get(0)))));
    journal.dropBeforeCheckpoint();

    assertThat(journal.has(at(1))).isFalse();
    assertThat(read(1, 2, Integer.MAX_VALUE)).isEmpty();
    assertThat(read(2, 2, Integer.MAX_VALUE)).isEqualTo(values(2));
    assertThat(visited).containsExactly(2L);
  }
}
