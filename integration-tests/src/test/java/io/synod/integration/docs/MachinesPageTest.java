package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.integration.harness.ShellWords;
import io.synod.tools.torture.cluster.Sandbox;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application with the file of docs/installation.md, on machines with their own networks. */
@Tag("packages")
class MachinesPageTest extends PageTest {
  @Test
  void everyMemberGetsANewAddressAndNoWriteFails() throws Exception {
    assumeTrue(Sandbox.obstacle().isEmpty(), "needs root and network namespaces");
    // Not through the shell, which would replace the ports.
    Files.write(directory.resolve("node.properties"), DocumentedCommands.below(
        "docs/installation.md", "## What your application needs", "properties"));
    shell.run(List.of("./synod keys init", "./synod keys node n1@host1 n2@host2 n3@host3",
        "./synod keys user --role admin --password admin"));

    String printed = shell.run("unshare --mount --net --pid --fork --kill-child --mount-proc bash "
        + ShellWords.root() + "/integration-tests/src/test/resources/deployment/machines"
        + " \"$JAVA_HOME/bin/java\" -Xmx256m -cp '" + System.getProperty("java.class.path") + "' "
        + DeployedCounter.class.getName());

    assertThat(printed).contains("n3 is ready at 10.99.0.13", "no write has failed");
    assertThat(directory.resolve("n1.log")).content()
        .contains("host1 is the loopback address 127.0.1.1", "listens on 0.0.0.0:7371");
  }
}
