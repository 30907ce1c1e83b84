package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("realtime")
class PricesTest {
  @Test
  void theTillSeesTheOldPriceAndThenTheNewOne(@TempDir Path directory) throws Exception {
    assertThat(String.join("\n", Prices.run(directory))).contains("price 3 a").endsWith("gets 4");
  }
}
