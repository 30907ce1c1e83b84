package io.synod.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.replication.SnapshotReason.Facts;
import io.synod.replication.SnapshotReason.Log;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotReasonTest {
  private static final Log EVERY = new Log(100, 60, 15);
  private static final long MAX_LOG_BYTES = 500;

  /** The last column of the input is how overdue a snapshot must be to have its turn. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      # bytes | age | replay | cost | also | turn | reason
         99 |  59 | 14 | 0 | -                        | 1 |
        100 |   0 |  0 | 0 | -                        | 1 | SIZE
        199 |   0 |  0 | 0 | -                        | 2 |
        200 |   0 |  0 | 0 | -                        | 2 | SIZE
          1 |  60 |  0 | 0 | -                        | 1 | AGE
          1 | 600 |  0 | 0 | -                        | 2 |
          0 | 600 | 99 | 0 | -                        | 1 |
          1 |   0 | 15 | 1 | -                        | 1 | REPLAY
          1 |   0 | 39 | 4 | -                        | 1 |
          1 |   0 | 40 | 4 | -                        | 1 | REPLAY
        100 |   0 | 30 | 0 | -                        | 2 | SIZE
        499 |   0 |  0 | 0 | -                        | 9 |
        500 |   0 |  0 | 0 | -                        | 9 | SPACE
          0 |   0 |  0 | 0 | leftovers                | 9 | LEFTOVERS
          0 |   0 |  0 | 0 | gap                      | 9 | GAP
        500 |   0 |  0 | 0 | files gap                | 9 | REPLACED_FILES
        100 |   0 |  0 | 0 | deletions                | 1 | SIZE
        100 |   0 |  0 | 0 | deletions                | 9 | DELETIONS
        500 |  60 | 15 | 0 | back-off files gap       | 1 |
        500 |   0 |  0 | 0 | back-off deletions       | 1 | DELETIONS
      """)
  void theFirstReasonThatAppliesAndMayStartIsGiven(
      long bytes, long age, long replay, long cost, String also, long turn, SnapshotReason reason) {
    Facts facts = new Facts(new Log(bytes, age, replay), EVERY, MAX_LOG_BYTES, cost,
        also.contains("files"), also.contains("gap"), also.contains("leftovers"),
        also.contains("deletions"), also.contains("back-off"));
    assertThat(SnapshotReason.of(facts, overdue -> overdue >= turn))
        .isEqualTo(Optional.ofNullable(reason));
  }

  @Test
  void aTimeOfZeroIsNoReason() {
    Facts facts = new Facts(new Log(1, 600, 600), new Log(100, 0, 0), MAX_LOG_BYTES, 0,
        false, false, false, false, false);
    assertThat(SnapshotReason.of(facts, overdue -> true)).isEmpty();
  }
}
