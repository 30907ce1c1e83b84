package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The measurements of a chain, made short. */
class ChainBenchPageTest extends PageTest {
  @Test
  void theChainIsComparedWithDirectMessages() {
    shell.run("export SYNOD_JAVA_OPTS=-Xmx2g");
    assertThat(
        shell.run(Section.BENCH_CHAIN.commands("1,64", "1", "--(rounds|seconds) \\d+", "--$1 1")))
        .contains("synod-multi-paxos-chain", "times the throughput of the baseline");
  }
}
