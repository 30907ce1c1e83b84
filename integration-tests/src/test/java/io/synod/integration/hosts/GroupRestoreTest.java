package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.join;
import static io.synod.integration.hosts.CounterHosts.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.node.Node;
import io.synod.api.replication.StateMachine;
import io.synod.client.SynodClient;
import io.synod.examples.disk.Inventory;
import io.synod.examples.disk.Warehouse;
import io.synod.examples.embedding.Counter;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.decorator.ForwardingMachine;
import io.synod.typed.TypedClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class GroupRestoreTest {
  @TempDir
  private Path directory;
  private CounterHosts hosts;

  @BeforeEach
  void prepare() throws Exception {
    hosts = new CounterHosts(directory);
    hosts.start(1, 2, 3);
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  private byte[] backupOfNode(StateMachine machine, Consumer<Node> commands) throws Exception {
    try (Node node = Synod.node().set("synod.node", "n1")
        .set("synod.members", "n1@" + NodeAddresses.free(1).get(0).listen())
        .set("synod.storage.file.segment", "256K")
        .set("synod.data", directory.resolve("single").toString()).stateMachine(machine).start()) {
      commands.accept(node);
      return backup(node);
    }
  }

  private byte[] backupOfOne() throws Exception {
    return backupOfNode(new Counter(), node -> join(node.submit(new byte[0])));
  }

  private static byte[] backup(Node node) throws IOException {
    try (InputStream in = join(node.backup())) {
      return in.readAllBytes();
    }
  }

  private CompletionStage<GroupId> restore(GroupSpec group, byte[] backup) {
    return hosts.host(1).restore(group, new ByteArrayInputStream(backup));
  }

  @Test
  void whatCannotBeRestoredLeavesNoGroup() throws Exception {
    byte[] backup = backupOfOne();
    byte[] changed = backup.clone();
    changed[changed.length - 20] ^= 1;
    GroupSpec group = GroupSpec.named("g");
    assertRefused(group, new byte[100], "backup");
    assertRefused(group, changed, "damaged or incomplete");
    assertRefused(group, Arrays.copyOf(backup, backup.length - 1), "damaged or incomplete");
    assertRefused(group.variant("diskless"), backup, "keeps no log on disk");
    assertRefused(group.on(List.of(name(2))), backup, "must be its first host");
    join(restore(group, backup));
    assertThatThrownBy(() -> join(restore(group, changed))).hasMessageContaining("exists already");
    hosts.assertCountTo(2, List.of("g"));
  }

  private void assertRefused(GroupSpec group, byte[] backup, String reason) {
    assertThatThrownBy(() -> join(restore(group, backup))).cause()
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(reason);
    assertThat(hosts.host(1).group(group.name())).isEmpty();
  }

  @Test
  void restoredGroupsGetTheirOtherCopiesAndSurviveTheLossOfTheFirst() throws Exception {
    byte[] backup = backupOfOne();
    List<String> groups = List.of("multi-paxos", "vertical-paxos", "cheap-paxos");
    groups.stream().map(variant -> restore(GroupSpec.named(variant).variant(variant), backup))
        .toList().forEach(CounterHosts::join);
    hosts.assertCountTo(2, groups);
    hosts.untilAll(CounterHosts::isWhole);
    hosts.stop(1);
    hosts.start(1);
    hosts.assertCountTo(3, groups);
    hosts.stop(1);
    hosts.assertCountTo(4, groups);
  }

  @Test
  void aStateOnDiskIsRestoredFromANodeAndFromAGroup() throws Exception {
    hosts.machines = group -> Warehouse.machine();
    join(restore(GroupSpec.named("first").copies(1), backupOfNode(Warehouse.machine(),
        node -> new TypedClient<>(Inventory.TYPES, node::submit, node::read)
            .submit(new Inventory.Restock("bolt", 7)))));
    join(restore(GroupSpec.named("second"), backup(hosts.replica("first"))));
    hosts.untilAll(CounterHosts::isWhole);
    hosts.stop(1);
    try (SynodClient client = SynodClient.builder("synod")
        .node(hosts.any().hosts().get(1).address().toString()).build()) {
      SynodClient group = client.group("second");
      assertThat(new TypedClient<>(Inventory.TYPES, group::submit, group::read)
          .query(new Inventory.Stock("bolt"))).isEqualTo(7);
    }
  }

  /** The hosts stop before the group is deleted, which leaves what a crash would. */
  @Test
  void aRestoreThatACrashInterruptsNeverServes() throws Exception {
    byte[] backup = backupOfOne();
    CompletableFuture<Void> reached = new CompletableFuture<>();
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    hosts.machines = group -> !group.name().equals("g") ? new Counter()
        : new ForwardingMachine(new Counter()) {
          @Override
          public void restore(InputStream snapshot) throws IOException {
            reached.complete(null);
            stopped.join();
            throw new IOException("the host has crashed");
          }
        };
    restore(GroupSpec.named("g").copies(1), backup);
    join(reached);
    join(hosts.any().create(GroupSpec.named("forces-the-journal").on(List.of(name(1)))));
    hosts.stop(2, 3); // so that nobody deletes the group
    stopped.complete(null);
    hosts.stop(1);
    hosts.machines = group -> new Counter();
    hosts.start(1, 2, 3);
    assertThatThrownBy(() -> join(hosts.host(1).replica("g")))
        .hasMessageContainingAll("the restore of g was interrupted", "delete the group with force");
    join(hosts.any().change(new HostChange.Delete("g", true)));
    join(restore(GroupSpec.named("g"), backup));
    hosts.assertCountTo(2, List.of("g"));
  }
}
