package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The parts of the documentation that have commands. {@link DocumentedCommandsTest} fails if one is
 * missing here, or if no test uses it.
 */
enum Section {
  TRY_IT("README.md", "## Try it"),
  TUTORIAL_PROJECT("docs/tutorial.md", "## 1. Create a project"),
  TUTORIAL_NODES("docs/tutorial.md", "## 4. Start three nodes"),
  TUTORIAL_CLIENT("docs/tutorial.md", "## 5. Write a client"),
  TUTORIAL_FAILOVER("docs/tutorial.md", "## 6. Kill the leader"),
  TUTORIAL_REPLACE("docs/tutorial.md", "## 7. Replace a member"),
  TUTORIAL_STORAGE("docs/tutorial.md", "## 8. Swap the storage"),
  TUTORIAL_VERTICAL("docs/master.md", "## Try it"),
  TUTORIAL_SURVIVOR("docs/master.md", "### Kill two of the three nodes"),
  TUTORIAL_END("docs/tutorial.md", "## 9. Clean up"),
  WITNESS_DEMO("docs/witness.md", "## Try it"),
  CLUSTER("README.md", "### Change members"),
  FAULTS("docs/fault-tests.md", "# Fault tests with real processes"),
  FAULTS_IN_HOSTS("docs/fault-tests.md", "## Test hosts"),
  FAULTS_IN_UPGRADE("docs/fault-tests.md", "## Test an upgrade"),
  FAULTS_IN_STORAGE("docs/fault-tests.md", "## Test that a storage fsyncs"),
  FAULTS_IN_OWN_MACHINE("docs/fault-tests.md", "## Test your own state machine"),
  FIGURES("docs/figures.md", "# The measurements of the paper, repeated"),
  DEBIAN("docs/redis.md", "### Debian and Ubuntu"),
  CONTAINER("docs/redis.md", "### Container"),
  KUBERNETES_SECRETS("docs/kubernetes.md", "# Kubernetes"),
  KUBERNETES_UPDATE("docs/kubernetes.md", "## Update the pods"),
  KUBERNETES("docs/redis.md", "### Kubernetes"),
  COMPLETION("docs/installation.md", "## Completion in the shell"),
  METRICS("docs/monitoring.md", "# Monitoring"),
  OPEN_TELEMETRY("docs/redis.md", "### Traces"),
  REPLACE_MEMBER("docs/operations.md", "### Replace a member"),
  MOVE_CLUSTER("docs/operations.md", "### Move the whole cluster"),
  LIMITS("docs/operations.md", "## Change limits"),
  BACKUP("docs/operations.md", "## Backup"),
  VERIFY("docs/operations.md", "## Compare the states"),
  LOST_DISK("docs/repair.md", "## Lost disk"),
  SKIP_COMMAND("docs/repair.md", "## A command that no replica can apply"),
  LOST_MAJORITY("docs/repair.md", "## Lost majority"),
  LOST_MASTER("docs/host-repair.md", "## Lost placement service"),
  LOST_GROUP("docs/host-repair.md", "## A group without a quorum"),
  PASSIVE_ACCEPTORS("docs/passive.md", "## Move a running cluster"),
  DISK_SERVER("docs/passive.md", "## Disks"),
  BENCH_PEERS("docs/performance.md", "## Compared with other systems"),
  BENCH_SLOW_MACHINE("docs/performance.md", "## A slow state machine"),
  BENCH_SITES("docs/performance.md", "## Sites"),
  BENCH_FAILURES("docs/performance.md", "## Failures"),
  BENCH_GROUPS("docs/performance.md", "## Many groups"),
  BENCH_OTHERS("docs/performance.md", "## Measure your own case"),
  PLAYGROUND("docs/playground.md", "# The playground"),
  OWN_STORAGE("docs/plugins.md", "### Write a storage"),
  PLUGINS("docs/plugins.md", "## Use it"),
  SECURE_CLUSTER("docs/security.md", "## Start a cluster with TLS and passwords"),
  SIMULATE("docs/simulation.md", "## Run it"),
  SIMULATE_OWN("docs/simulation.md", "## Simulate your own configuration"),
  SIMULATE_HOSTS("docs/simulation.md", "## Hosts"),
  DIAGRAM("docs/simulation.md", "## Look at a run"),
  TRACE("docs/simulation.md", "## Traces"),
  SABOTAGE("docs/simulation.md", "## Mutations"),
  SPRING("docs/spring.md", "# Spring Boot"),
  SPRING_REPAIR("docs/spring.md", "## Repair"),
  WALLET("docs/wallet.md", "## Run it"),
  HISTORY("docs/fault-tests.md", "## Check a history of any system"),
  DISK_NODES("docs/disk.md", "## Run three nodes"),
  DISK_REPLACE("docs/disk.md", "## Replace a member"),
  DISK_RESTORE("docs/disk.md", "## Restore a backup"),
  HOSTS("docs/hosts.md", "## Run three hosts"),
  NEW_HOST("docs/hosts.md", "## Add a host"),
  SHARDS("docs/redis.md", "## Shards"),
  BACKUP_OF_HOSTS("docs/host-backups.md", "## Back up all groups"),
  RESTORE_OF_HOSTS("docs/host-backups.md", "## Restore all groups"),
  ABD("docs/registers.md", "## Try it"),
  SITES("docs/sites.md", "## Give a running cluster its sites"),
  OWN_CHOICE("docs/own-variant.md", "## Choose a rule"),
  OWN_EXPLAIN("docs/own-variant.md", "## Explain it"),
  OWN_SIMULATE("docs/own-variant.md", "## Simulate it"),
  OWN_MEASURE("docs/own-variant.md", "## Measure it"),
  OWN_CLUSTER("docs/own-variant.md", "## Run it"),
  OWN_REPLACE("docs/own-variant.md", "## Replace a lost site"),
  OWN_MODULE("docs/own-variant.md", "## Add a module of your own"),
  OWN_CHANGE("docs/own-variant.md", "## Move the cluster to your module"),
  LAYER_CONTRACTS("docs/own-layer.md", "## Run the contracts"),
  LAYER_SIMULATE("docs/own-layer.md", "## Simulate them"),
  LAYER_COSTS("docs/own-layer.md", "## Measure their costs"),
  LAYER_CLUSTER("docs/own-layer.md", "## Run them"),
  LAYER_BUG("docs/own-layer.md", "## Plant a bug"),
  WITNESS("docs/witness.md", "## Set it up"),
  LOST_WITNESS("docs/witness.md", "## What happens when something fails");

  final String page;
  final String heading;

  Section(String page, String heading) {
    this.page = page;
    this.heading = heading;
  }

  /**
   * All commands, without their comments.
   *
   * @param replacements pairs of a pattern, which must occur, and its replacement: for placeholders
   *     such as names of hosts, and to make long runs shorter
   */
  List<String> commands(String... replacements) {
    String text =
        String.join("\n", DocumentedCommands.below(page, heading)).replaceAll(" +#.*", "");
    for (int i = 0; i < replacements.length; i += 2) {
      Pattern pattern = Pattern.compile(replacements[i], Pattern.MULTILINE);
      assertThat(text).as("%s, %s", page, heading).containsPattern(pattern);
      text = pattern.matcher(text).replaceAll(replacements[i + 1]);
    }
    return text.lines().toList();
  }

  /** The lines of the blocks in another language. */
  List<String> code(String language) {
    return DocumentedCommands.below(page, heading, language);
  }
}
