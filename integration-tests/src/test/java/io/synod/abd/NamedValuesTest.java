package io.synod.abd;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.fuzz.Fuzz;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Not in the module of the class, because {@link Fuzz} depends on that module. */
class NamedValuesTest {
  private final byte[] sample =
      NamedValues.encode(new TreeMap<>(Map.of("x", new byte[] {7}, "y", new byte[0])));

  @Test
  void theStoredBytesDoNotChange() {
    assertThat(HexFormat.of().formatHex(sample))
        .isEqualTo("0000000178" + "0000000107" + "0000000179" + "00000000");
  }

  @Test
  void damagedBytesCauseNoException() throws Exception {
    new Fuzz(1, List.of(sample)).check(2_000, NamedValues::decode);
  }
}
