package io.synod.api.heap;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class HeapClaimTest {
  private static final long MB = 1 << 20;

  private static HeapClaim claim() {
    return new HeapClaim(() -> new HeapUse(50 * MB, 100 * MB));
  }

  @Test
  void allOpenClaimsShareHalfOfTheSpareHeap() {
    try (HeapClaim first = claim(); HeapClaim second = claim()) {
      first.add(15 * MB);
      second.add(5 * MB);
      assertThatThrownBy(() -> second.add(MB)).isInstanceOf(HeapShortException.class);
    }
    try (HeapClaim later = claim()) {
      later.add(20 * MB);
      later.subtract(10 * MB);
      later.add(10 * MB);
    }
  }
}
