package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ShellWords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page that leads from a variant file to a cluster with a module of the reader. */
class OwnVariantPageTest extends PageTest {
  private static final String[] FEW_SEEDS = {"--seeds 1-\\d+", "--seeds 1-1 --sim-seconds 2"};
  private static final String STATUS = "curl --silent 127.0.0.1:8374/status || true";

  @Test
  void theFileIsExplainedAndSimulated() {
    assertThat(shell.run(Section.OWN_CHOICE.commands()))
        .containsPattern("sites:write=2/1 +1 +any site")
        .containsPattern("sites:write=2/1 +us +200.0 +160.0 +80.0");
    assertThat(shell.run(Section.OWN_EXPLAIN.commands()))
        .containsPattern("quorums +sites:write=2/1").containsPattern("preferred leaders +eu, us")
        .containsPattern("the site ap is lost +the service continues");
    shell.run(Section.OWN_SIMULATE.commands(FEW_SEEDS));
  }

  @Test
  void aRunningClusterGetsSitesAndARule() {
    shell.run(Section.CLUSTER.commands().subList(0, 4));
    assertThat(shell.run(Section.SITES.commands())).contains("eu/n1, us/n2, ap/n3")
        .containsPattern("majority \\* +1 +any site").contains("sites:write=2/1");
    shell.runUntil("./synod explain --server 127.0.0.1:8372", "milliseconds that a command waits");
  }

  /** The jar comes first, so that no node needs a restart. */
  @Tag("projects")
  @Test
  void theClusterOutlivesASiteAndMovesToTheModule() {
    shell.write("WideOrDeep.java", Section.OWN_MODULE.code("java"));
    shell.run("mkdir -p apps/tools/target/quick/lib && cp " + ShellWords.root()
        + "/api/target/synod-api-*.jar apps/tools/target/quick/lib");
    assertThat(shell.run(Section.OWN_MODULE.commands(FEW_SEEDS)))
        .contains("synod.quorum = wide-or-deep").containsPattern("failures tolerated +2");

    shell.run(Section.OWN_CLUSTER.commands());
    shell.runUntil(STATUS, "\"quorum\":\"sites:write=2/1\"");
    assertThat(shell.run(Section.OWN_REPLACE.commands())).contains("hello again");
    assertThat(shell.run(Section.OWN_CHANGE.commands())).contains("hello");
    shell.runUntil(STATUS, "\"quorum\":\"wide-or-deep\"");

    shell.run("kill %1 %2");
    shell.runUntil("curl --silent 127.0.0.1:8374/leader | sed s/n[34]/us/", "\"leader\":\"us\"");
    shell.run("./synod server --config examples/geo/n1.properties -D synod.variant=wide &");
    shell.runUntil(STATUS, "\"leader\":\"n1\"");
  }
}
