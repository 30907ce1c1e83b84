package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeysTest {
  private static final List<String> KEYS =
      List.of("", "/a", "a", "a.", "a/b", "a/b/c", "a/c", "a0", "b/b");

  @Test
  void inEveryTreeAKeyOverlapsThoseThatItCoversOrThatCoverIt() {
    for (int bits = 0; bits < 1 << KEYS.size(); bits++) {
      SortedMap<String, String> tree = new TreeMap<>();
      BitSet.valueOf(new long[] {bits}).stream().forEach(i -> tree.put(KEYS.get(i), KEYS.get(i)));
      for (String key : KEYS) {
        List<String> expected = tree.keySet().stream()
            .filter(other -> Keys.covers(key, other) || Keys.covers(other, key)).toList();

        assertThat(Keys.overlapping(tree, key).toList()).isEqualTo(expected);
        assertThat(Keys.firstOverlapping(tree, key)).isEqualTo(expected.stream().findFirst());
      }
    }
  }
}
