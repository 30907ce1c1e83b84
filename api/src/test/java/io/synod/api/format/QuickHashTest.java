package io.synod.api.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QuickHashTest {
  @Test
  void aRangeHasTheHashOfItsCopy() {
    byte[] bytes = new byte[100];
    new Random(1).nextBytes(bytes);
    for (int to = 3; to <= bytes.length; to++) {
      assertThat(QuickHash.of(bytes, 3, to))
          .isEqualTo(QuickHash.of(Arrays.copyOfRange(bytes, 3, to)));
    }
  }

  /** The hash of a set or map is the sum of those of its entries. */
  @Test
  void changesOfTwoEntriesDoNotCancelOutInASum() {
    Set<Long> sums = new HashSet<>();
    for (int one = 0; one < 300; one++) {
      for (int other = 0; other < 300; other++) {
        sums.add(of("a=" + one) + of("b=" + other));
      }
    }
    assertThat(sums.size()).isEqualTo(300 * 300);
  }

  private static long of(String text) {
    return QuickHash.of(text.getBytes(StandardCharsets.UTF_8));
  }
}
