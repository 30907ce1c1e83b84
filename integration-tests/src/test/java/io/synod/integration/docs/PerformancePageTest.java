package io.synod.integration.docs;

import static java.util.regex.Matcher.quoteReplacement;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.RedisBenchmark;
import io.synod.integration.harness.ShellWords;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands of the measurements. Long runs are made shorter. */
class PerformancePageTest extends PageTest {
  private static final String[] ONE_SECOND = {"--(rounds|seconds) \\d+", "--$1 1"};

  @BeforeEach
  void allowAHeapForWholeClusters() {
    shell.run("export SYNOD_JAVA_OPTS='-Xmx2g -Djava.awt.headless=true'");
  }

  @Test
  void benchmarksReportAndDraw() {
    shell.run(Section.BENCH_PARTS.commands(ONE_SECOND));
    shell.run(Section.BENCH_MOVE.commands(ONE_SECOND));
    shell.run(Section.BENCH_DEPLOYED.commands(ONE_SECOND));
    shell.run(Section.BENCH_FAILURES.commands(ONE_SECOND));
    shell.run(Section.BENCH_TYPED.commands("--typed .*", "--typed 1000 --seconds 1"));
    shell.run(Section.BENCH_READS.commands(ONE_SECOND));
    shell.run(Section.BENCH_VARIANTS.commands(",.*", " --seconds 1"));
    shell.run(Section.BENCH_WITNESS.commands(ONE_SECOND));
    shell.run(Section.BENCH_RECOVERY.commands("$", " --seconds 1"));
    shell.run(Section.BENCH_SCALING.commands("--seconds \\d+", "--seconds 1 --only nodes"));
    shell.run(Section.FIGURES.commands(
        "figures$", "$0 --figure 27 --messages 100,200 --processes 3",
        "3,5 --seconds 5", "3 --seconds 1"));
    assertThat(List.of("parts.png", "bench-scaling.png", "figures/README.md"))
        .allSatisfy(file -> assertThat(directory.resolve(file)).isNotEmptyFile());
  }

  @Test
  void theRedisPortIsComparedWithRedis() {
    RedisBenchmark.assumeInstalled("redis-server");
    assertThat(shell.run(Section.BENCH_REDIS.commands(ONE_SECOND))).contains("throughput of Redis");
  }

  /** Only the real launcher builds the other systems. */
  @Test
  void aComparisonMeasuresAnotherSystem() {
    assertThat(shell.run(Section.BENCH_PEERS.commands(
        "^\\.", quoteReplacement(ShellWords.root()),
        "--peers .*", "--peers=jgroups --outstanding 64 --seconds 1"))).contains("jgroups");
    assertThat(directory.resolve("bench-peers.png")).isNotEmptyFile();
  }
}
