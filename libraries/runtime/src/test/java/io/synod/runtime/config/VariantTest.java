package io.synod.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariantTest {
  @ParameterizedTest
  @CsvSource({
      "fall, multi-paxos", "classic, paxos", "cheap, cheap-paxos", "vertical, vertical-paxos",
      "summer, disk-paxos", "cas, sql", "leased, shared-storage", "winter, diskless",
      "spring, unstable-processes"})
  void bothNamesMeanTheSameVariant(String other, String wellKnown) {
    assertThat(Variant.named(other)).isPresent().isEqualTo(Variant.named(wellKnown));
    assertThat(RuntimeSettings.VARIANT.legal()).accepts(other, wellKnown);
  }
}
