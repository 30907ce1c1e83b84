package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.node.Node;
import io.synod.api.replication.ReadOutcome;
import io.synod.client.SynodClient;
import io.synod.integration.harness.QuickFounding;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.Watch;
import io.synod.typed.blocks.Locks;
import io.synod.typed.blocks.Locks.Acquire;
import io.synod.typed.blocks.Locks.Holder;
import io.synod.typed.blocks.Locks.Lock;
import io.synod.typed.blocks.ReplicatedMap;
import io.synod.typed.blocks.ReplicatedMap.Get;
import io.synod.typed.blocks.ReplicatedMap.Put;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client on another machine, as far as the node can tell. */
class TypedClientTest {
  private static final Duration OFTEN = Duration.ofMillis(20);

  /** Keys and locks. */
  record Directory(ReplicatedMap<String> map, Locks locks)
      implements ReplicatedMap.In<String>, Locks.In {
    static final Types<Directory> TYPES = Types.of(1, Directory.class)
        .addAll(100, ReplicatedMap.TYPES).addAll(200, Locks.TYPES);
  }

  @TempDir
  private Path directory;
  private Node node;
  private SynodClient connection;
  private TypedClient<Directory> client;

  @BeforeEach
  void start() throws Exception {
    String address = "127.0.0.1:" + FreePorts.one();
    node = Synod.node().set(QuickFounding.KEY, QuickFounding.VALUE)
        .set("synod.node", "n1").set("synod.cluster", "typed")
        .set("synod.members", "n1@" + address).set("synod.data", directory.toString())
        .stateMachine(new TypedStateMachine<>(
            Directory.TYPES, new Directory(new ReplicatedMap<>(), new Locks())))
        .start();
    connection = SynodClient.builder("typed").node(address).build();
    client = new TypedClient<>(Directory.TYPES, connection::submit, connection::read);
  }

  @AfterEach
  void stop() {
    connection.close();
    node.close();
  }

  @Test
  void aWatchReportsEachValueOfAKey() {
    List<Optional<String>> seen = new CopyOnWriteArrayList<>();
    try (Watch watch = client.watch(new Get<String>("color"), OFTEN, seen::add)) {
      assertThat(watch).isNotNull();
      await().until(() -> seen.size() == 1);
      client.submit(new Put<>("other", "key"));
      client.submit(new Put<>("color", "red"));
      await().until(() -> seen.size() == 2);
      client.submit(new Put<>("color", "blue"));
      await().until(() -> seen.size() == 3);
    }
    assertThat(seen).containsExactly(Optional.empty(), Optional.of("red"), Optional.of("blue"));
  }

  @Test
  void aWatchWaitsAtTheNodeInsteadOfAskingAgain() {
    List<Optional<String>> seen = new CopyOnWriteArrayList<>();
    List<ReadOutcome> reads = new CopyOnWriteArrayList<>();
    var counted = new TypedClient<>(Directory.TYPES, connection::submit, (mode, index, query) ->
        connection.read(mode, index, query).whenComplete((read, failure) -> reads.add(read)));
    client.submit(new Put<>("color", "red"));
    try (Watch watch = counted.watch(new Get<String>("color"), seen::add)) {
      assertThat(watch).isNotNull();
      await().until(() -> seen.size() == 1);
      client.submit(new Put<>("color", "blue"));
      await().until(() -> seen.size() == 2);
    }
    assertThat(reads).extracting(read -> ((ReadOutcome.Answer) read).index())
        .doesNotHaveDuplicates();
  }

  @Test
  void aWatchReportsAnExpiredLockWithoutACommand() {
    List<Optional<Lock>> seen = new CopyOnWriteArrayList<>();
    client.submit(new Acquire("door", "Ann", 300));
    try (Watch watch = client.watch(new Holder("door"), Duration.ofMillis(100), seen::add)) {
      assertThat(watch).isNotNull();
      await().until(() -> !seen.isEmpty() && seen.get(seen.size() - 1).isEmpty());
    }
  }

  /** Number 52 is that of an announcement, which activates a version of the application. */
  @Test
  void onlyMembersMayAnnounceVersions() {
    byte[] announcement = {0, 0, 52, 0};
    assertThat(connection.submit(announcement).toCompletableFuture().join())
        .asString().contains("only members may submit this command");
    assertThat(node.submit(announcement).toCompletableFuture().join())
        .asString().contains("the bytes are no Object of version 0");
    client.submit(new Put<>("the client", "goes on"));
  }
}
