package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.examples.embedding.Counter;
import io.synod.examples.wallet.Wallets;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.typed.TypedStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup of all groups in a Java program. */
@Tag("slow")
class AllGroupsBackupTest {
  @TempDir
  private Path directory;

  private Host start(String cluster) throws Exception {
    return start(cluster, Counter::new);
  }

  private Host start(String cluster, Supplier<StateMachine> machines) throws Exception {
    return Synod.host().set("synod.node", "h1").set("synod.cluster", cluster)
        .set("synod.members", "h1@" + NodeAddresses.free(1).get(0).listen())
        .set("synod.data", directory.resolve(cluster).toString())
        .set("synod.passive.allowed", directory.toString())
        .set("synod.storage.file.segment", "256K").machines(group -> machines.get()).start();
  }

  private static List<Long> count(Host host) {
    return Stream.of("own", "passive")
        .map(group -> join(join(host.replica(group)).orElseThrow().submit(new byte[0])))
        .map(outcome -> ByteBuffer.wrap(((Outcome.Applied) outcome).result()).getLong()).toList();
  }

  @Test
  void groupsComeBackWithoutTheirVariantFilesAndTheirPassiveAcceptors() throws Exception {
    Path backup = directory.resolve("backup");
    Path variant = Files.writeString(directory.resolve("own.properties"),
        "synod.variant = multi-paxos\nsynod.broadcast.window = 5\n");
    Path disk = Files.createDirectory(directory.resolve("d1"));
    try (Host old = start("old")) {
      join(old.create(GroupSpec.named("own").variant(variant.toString()).copies(1)));
      join(old.create(GroupSpec.named("passive").variant("disk-paxos").copies(1)
          .passives(List.of("d1@disk://" + disk))));
      count(old);
      join(old.backupAll(backup, line -> {}));
    }
    Files.delete(variant);
    try (Host host = start("new")) {
      assertThat(join(host.restoreAll(backup, line -> {}))).singleElement().asString()
          .contains("passive runs multi-paxos instead of disk-paxos");
      assertThat(count(host)).containsExactly(2L, 2L);
      assertThat(join(host.overview()).groups().get(0).keys())
          .containsEntry("synod.broadcast.window", "5");
    }
  }

  /** As written before the interface had {@code holdForBackup}. */
  private record Decorator(StateMachine inner) implements StateMachine {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return inner.apply(context, command);
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return inner.query(query);
    }

    @Override
    public SnapshotContent snapshot() {
      return inner.snapshot();
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      inner.restore(snapshot);
    }
  }

  @Test
  void aDecoratorFailsTheBackupOnlyIfItHidesAHold() throws Exception {
    Iterator<StateMachine> inner =
        List.of(new Counter(), new TypedStateMachine<>(Wallets.TYPES, Wallets.empty())).iterator();
    try (Host host = start("old", () -> new Decorator(new Decorator(inner.next())))) {
      join(host.create(GroupSpec.named("counter")));
      join(host.backupAll(directory.resolve("first"), line -> {}));
      join(host.create(GroupSpec.named("wallets")));
      assertThat(host.backupAll(directory.resolve("second"), line -> {}))
          .failsWithin(Duration.ofMinutes(1)).withThrowableThat()
          .withMessageContaining("Decorator hides holdForBackup()");
      assertThat(directory.resolve("second")).doesNotExist();
    }
  }
}
