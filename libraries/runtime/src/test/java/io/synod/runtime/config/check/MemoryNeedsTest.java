package io.synod.runtime.config.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryNeedsTest {
  private static final long MB = 1 << 20;
  private static final String COMMAND = "synod.replication.max-command";

  private static List<String> warnings(long heap, Map<String, String> keys, String... flags)
      throws InvalidConfigurationException {
    Map<String, String> all = new HashMap<>(keys);
    all.putAll(Map.of("synod.node", "n1", "synod.members", "n1@127.0.0.1:1", "synod.data", "no"));
    return MemoryNeeds.of(heap * MB, List.of(flags))
        .warnings(NodeConfig.resolve(Synod.catalog(List.of()), ConfigurationInputs.of(all)));
  }

  private static String after(String prefix, String text) {
    return Pattern.compile(prefix + "(\\d+)M").matcher(text).results().findFirst().orElseThrow()
        .group(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {32, 64, 128})
  void theDefaultsCauseNoWarning(long heap) throws Exception {
    assertThat(warnings(heap, Map.of())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({COMMAND + ", 32M, 128", COMMAND + ", 64M, 512", "synod.abd.max-value, 8M, 64",
      "synod.replication.max-result, 48M, 128", "synod.replication.max-kept-results, 1024M, 512"})
  void aWarningNamesTheKeyAndTwoRemediesThatEachEndIt(String key, String value, long heap)
      throws Exception {
    List<String> warnings = warnings(heap, Map.of(key, value));

    assertThat(warnings).singleElement().asString()
        .contains(key + " = " + value, "the heap has " + heap + "M");
    long usable = Long.parseLong(after("-Xmx", warnings.get(0))) * 8 / 9;
    assertThat(warnings(usable, Map.of(key, value))).isEmpty();
    assertThat(warnings(heap, Map.of(key, after("key to ", warnings.get(0)) + "M"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"64m", "65536K", "67108864", "0x4000000"})
  void theLastFlagForDirectMemoryCounts(String size) throws Exception {
    assertThat(warnings(1024, Map.of(COMMAND, "32M"),
        "-XX:MaxDirectMemorySize=1g", "-XX:MaxDirectMemorySize=" + size))
        .singleElement().asString().contains("Java allows 64M", "-XX:MaxDirectMemorySize=192M")
        .doesNotContain("-Xmx");
  }

  @Test
  void onlyALackOfHeapOrDirectMemoryGetsAdvice() {
    assertThat(MemoryNeeds.advice(new OutOfMemoryError("Java heap space"))).get().asString()
        .contains("-Xmx", COMMAND);
    assertThat(MemoryNeeds.advice(new OutOfMemoryError("Cannot reserve 9 bytes of direct buffer")))
        .get().asString().contains("MaxDirectMemorySize");
    assertThat(MemoryNeeds.advice(new OutOfMemoryError("unable to create native thread")))
        .isEmpty();
    assertThat(MemoryNeeds.advice(new IllegalStateException("heap"))).isEmpty();
  }
}
