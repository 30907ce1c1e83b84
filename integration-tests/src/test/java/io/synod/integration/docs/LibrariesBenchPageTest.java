package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The measurements of leases and transactions, made short. */
class LibrariesBenchPageTest extends PageTest {
  @Test
  void bothAreReported() {
    assertThat(shell.run(Section.BENCH_LIBRARIES.commands("$", " --seconds 1")))
        .contains("write with 10 holders", "transaction");
  }
}
