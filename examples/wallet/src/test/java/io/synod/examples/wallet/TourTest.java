package io.synod.examples.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TourTest {
  private final List<String> lines = new ArrayList<>();

  @TempDir
  private Path directory;

  @Test
  void moneyMovesInBothGroupsOrInNone() throws Exception {
    Tour.run("Transfers", directory, lines::add);
    assertThat(lines).containsExactly("alice has 100", "30 from alice to bob: COMMITTED",
        "90 from alice to bob: ABORTED (east: alice has 70)", "alice has 70, and bob has 30");
  }

  @Test
  void aCachedPriceChangesAtOnce() throws Exception {
    Tour.run("Prices", directory, lines::add);
    assertThat(String.join("\n", lines)).contains("price 3 a").endsWith("gets 4");
  }
}
