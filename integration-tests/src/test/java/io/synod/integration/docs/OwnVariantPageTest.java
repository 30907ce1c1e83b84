package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ShellWords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page that leads from a variant file to a cluster with a module of the reader. */
class OwnVariantPageTest extends PageTest {
  private static final String[] FEW_SEEDS = {"--seeds 1-\\d+", "--seeds 1-1 --sim-seconds 2"};
  private static final String STATUS = "curl --silent 127.0.0.1:8376/status || true";

  @Test
  void theFileIsExplainedAndSimulated() {
    assertThat(shell.run(Section.OWN_EXPLAIN.commands()))
        .containsPattern("quorums +flexible:write=3").containsPattern("failures tolerated +2")
        .containsPattern("preferred leaders +n1, n2, n3, n4");
    shell.run(Section.OWN_SIMULATE.commands(FEW_SEEDS));
  }

  /** The jar comes first, so that no node needs a restart. */
  @Tag("projects")
  @Test
  void theClusterPrefersItsFirstSiteAndMovesToTheModule() {
    shell.write("TwoSites.java", Section.OWN_MODULE.code("java"));
    shell.run("mkdir -p apps/tools/target/quick/lib && cp " + ShellWords.root()
        + "/api/target/synod-api-*.jar apps/tools/target/quick/lib");
    assertThat(shell.run(Section.OWN_MODULE.commands(FEW_SEEDS)))
        .contains("synod.quorum = two-sites").containsPattern("failures tolerated +1");

    shell.run(Section.OWN_CLUSTER.commands());
    shell.runUntil(STATUS, "\"quorum\":\"flexible:write=3\"");
    assertThat(shell.run(Section.OWN_CHANGE.commands())).contains("hello");
    shell.runUntil(STATUS, "\"quorum\":\"two-sites\"");

    shell.run("kill %1 %2");
    shell.runUntil(STATUS, "\"leader\":\"n3\"");
    shell.run("./synod server --config examples/geo/n1.properties -D synod.variant=sites &");
    shell.runUntil(STATUS, "\"leader\":\"n1\"");
  }
}
