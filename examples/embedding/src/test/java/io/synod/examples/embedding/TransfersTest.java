package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("realtime")
class TransfersTest {
  @Test
  void moneyMovesInBothGroupsOrInNone(@TempDir Path directory) throws Exception {
    List<String> lines = new ArrayList<>();
    Transfers.run(directory, lines::add);

    assertThat(lines).containsExactly("alice has 100", "30 from alice to bob: COMMITTED",
        "90 from alice to bob: ABORTED (east: alice has 70)", "alice has 70, and bob has 30");
  }
}
