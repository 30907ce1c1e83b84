package io.synod.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkNamesTest {
  @ParameterizedTest
  @CsvSource({"192.0.2.1, 1", "n1, 2", "db-1, 4", "synod-0.synod-nodes, 15"})
  void theSpellingsOfANameShareTheTimeForWhichTheJdkCaches(String name, int expected) {
    List<String> spellings = LongStream.range(0, 30)
        .mapToObj(second -> NetworkNames.spelling(name, TimeUnit.SECONDS.toNanos(second)))
        .distinct().toList();

    assertThat(spellings).hasSize(expected).allMatch(name::equalsIgnoreCase);
  }
}
