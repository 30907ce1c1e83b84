package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ShellWords;
import io.synod.integration.packaging.PublishedArtifacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages about programs that use the library, after {@code mvn install}. */
@Tag("projects")
class DeveloperPagesTest extends PageTest {
  private static final String MEMBERS = "n1@127.0.0.1:7371,n2@127.0.0.1:7372,n3@127.0.0.1:7373";

  @TempDir
  private static Path home;
  private static PublishedArtifacts artifacts;

  @BeforeAll
  static void install() throws IOException {
    artifacts = new PublishedArtifacts(home);
  }

  @BeforeEach
  void useTheRepository() {
    shell.use(artifacts);
  }

  @Test
  void aHundredGroupsOnThreeHostsSpreadToAFourth() {
    shell.write(
        "pom.xml", DocumentedCommands.below("docs/embedding.md", "### A new project", "xml"));
    shell.write("hosts.properties", Section.HOSTS.code("properties"));
    shell.run("mkdir -p src/main/java && cp " + ShellWords.root() + "/examples/embedding/src/main"
        + "/java/io/synod/examples/embedding/{Shops,Inventory}.java src/main/java");
    shell.run(Section.HOSTS.commands());
    shell.awaitOutput(Pattern.compile("knows all 100 shops"), 3);
    shell.run(Section.NEW_HOST.commands());
    shell.awaitOutput(Pattern.compile("has left"), 75);
  }

  @Test
  void aServiceWithMoreDataThanHeapGetsANewMemberAndIsRestored() {
    shell.write("pom.xml", DocumentedCommands.below("docs/embedding.md", "### A new project", "xml")
        .stream().map(line -> line.replace("synod-typed", "synod-typed-rocksdb")).toList());
    shell.write("shop.properties", Section.DISK_NODES.code("properties"));
    shell.run("mkdir -p src/main/java && cp " + ShellWords.root() + "/examples/disk/src/main"
        + "/java/io/synod/examples/disk/{Warehouse,Inventory}.java src/main/java");
    assertThat(shell.run(Section.DISK_NODES.commands("Xmx96m", "Xmx64m", "fill/200", "fill/70")))
        .contains("added 70 MB");
    assertThat(shell.run(Section.DISK_REPLACE.commands()))
        .contains("the members are [n1, n2, n4]", "10 free");
    assertThat(shell.run(Section.DISK_RESTORE.commands())).contains("10 free");
  }

  private void copyThePlugins() {
    shell.run("mkdir examples/third-party && cp -r " + ShellWords.root()
        + "/examples/third-party/{pom.xml,src} examples/third-party/");
  }

  @Test
  void theToolsAcceptTheLayersOfAnotherProjectAndFindAPlantedBug() {
    copyThePlugins();
    // The build has run these tests, and the planted bug runs some of them below.
    shell.run(Section.LAYER_CONTRACTS.commands(" package ", "$0-DskipTests "));
    assertThat(shell.run(
        Section.LAYER_SIMULATE.commands("--seeds 1-\\d+", "--seed 1 --sim-seconds 3")))
        .containsPattern("violations of progress +0");
    assertThat(shell.run(Section.LAYER_COSTS.commands())).doesNotContain("Synod sends each")
        .containsIgnoringWhitespaces(Section.LAYER_COSTS.code("text").toArray(String[]::new));
    assertThat(shell.run(Section.LAYER_CLUSTER.commands())).contains("hello");
    shell.run("kill $(jobs -p); wait");
    assertThat(shell.run(Section.LAYER_BUG.commands(
        "^(.*) sim (.*)", "! $1 sim $2 --shrink-runs 0", "^(.* test .*)", "! $1")))
        .contains("agreementNoTwoProcessesDecideDifferently", "P1cInv", "this concerns safety");
  }

  /** The build has run the tests of that project. */
  @Test
  void aServerUsesThePluginsOfAnotherProject() {
    copyThePlugins();
    assertThat(shell.run(Section.PLUGINS.commands("package$", "$0 -Dmaven.test.skip")))
        .contains("plain-files", "highest");
  }

  /** The build has run the tests of that project. */
  @Test
  void aServerUsesTheStorageOnSqlite() {
    shell.run("mkdir examples/sqlite-storage && cp -r " + ShellWords.root()
        + "/examples/sqlite-storage/{pom.xml,src} examples/sqlite-storage/");
    shell.run(Section.OWN_STORAGE.commands("package$", "$0 -Dmaven.test.skip"));
    assertThat(shell.run("find . -name journal.db")).contains("n1/records/journal.db");
  }

  /** Puts the jar of this build where the first command would, and returns the other commands. */
  private List<String> withBuiltJar(String example, List<String> commands) {
    assertThat(shell.planBuild(commands.get(0))).contains("synod-example-" + example);
    String target = "examples/" + example + "/target";
    shell.run("mkdir -p %1$s && ln -s %2$s/%1$s %1$s/quick".formatted(target, ShellWords.root()));
    return commands.stream().skip(1).map(line -> line.replace("curl", "curl --silent")).toList();
  }

  @Test
  void threeSpringApplicationsCount() {
    shell.run("export SYNOD_MEMBERS=" + MEMBERS);
    List<String> commands = withBuiltJar("spring-boot", Section.SPRING.commands());
    int last = commands.size() - 1;
    shell.run(commands.subList(0, last));
    shell.awaitOutput(Pattern.compile("Started CounterApplication"), 3);
    assertThat(shell.run(commands.get(last))).containsPattern("(?m)^1$");
  }

  @Test
  void threeHostsOfTheWalletServiceMoveMoneyAndOneSavesAllGroups() {
    shell.run("export SYNOD_MEMBERS=" + MEMBERS.replace('n', 'h'));
    Map<Boolean, List<String>> isRequest = withBuiltJar("wallet", Section.WALLET.commands())
        .stream().collect(Collectors.partitioningBy(command -> command.startsWith("curl")));
    shell.run(isRequest.get(false));
    shell.awaitOutput(Pattern.compile("Started WalletService"), 3);
    assertThat(shell.run(isRequest.get(true)).lines())
        .containsSubsequence("100", "70", "30", "100");

    shell.run("kill -9 $(jobs -p); wait");
    assertThat(shell.run(Section.SPRING_REPAIR.commands())).contains("3 of 3: wallets-");
  }
}
