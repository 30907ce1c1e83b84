package com.example.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.lease.NamedLeases;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Membership;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.Plan;
import io.synod.api.membership.Seat;
import io.synod.api.memory.Counts;
import io.synod.api.memory.MemoryNode;
import io.synod.api.memory.NotTheWriterException;
import io.synod.api.memory.SharedMemory;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.client.ClientSettings;
import io.synod.examples.embedding.Counter;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.BadConfiguration;
import io.synod.runtime.config.Inputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.testkit.sim.FaultKind;
import io.synod.testkit.sim.SimulatedCluster;
import io.synod.testkit.sim.SimulationReport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the names of release a82f4a2 that have changed since. */
class OldNamesTest {
  private static final String N1 = "n1@127.0.0.1:1";

  @TempDir Path directory;

  private NodeBuilder builder() {
    return Synod.node().set("synod.node", "n1").set("synod.members", N1)
        .set("synod.transport", "local").set("synod.data", directory.toString());
  }

  private Node start() throws BadConfiguration, StorageException, TransportException {
    return builder().set("synod.link.resend", "100ms").stateMachine(new Counter()).start();
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  private static long increment(Node node) throws Exception {
    return ByteBuffer.wrap(((Outcome.Applied) get(node.submit(new byte[0]))).result()).getLong();
  }

  @Test
  void readsAndStatus() throws Exception {
    try (Node node = new Wrapper(start())) {
      increment(node);
      ReadOutcome read = get(node.read(ReadMode.FOLLOWER, InstanceId.NONE, new byte[0]));
      assertThat(ByteBuffer.wrap(((ReadOutcome.Answer) read).result()).getLong()).isEqualTo(1);

      NodeStatus now = get(node.status());
      assertThat(now.speaking()).isTrue();
      assertThat(now.waiting()).isZero();
      NodeStatus made = new NodeStatus(now.node(), now.incarnation(), 1, now.leader(), true, false,
          now.promised(), now.era(), now.configuration(), now.decided(), now.applied(),
          InstanceId.of(5), InstanceId.of(6), 7);
      assertThat(List.of(made.speaking(), made.retained(), made.snapshot(), made.waiting()))
          .isEqualTo(List.of(false, InstanceId.of(5), InstanceId.of(6), 7L));
      Ballot ballot = now.promised();
      assertThat(ballot.nextInPlace()).isGreaterThan(ballot)
          .isLessThan(ballot.nextFor(NodeId.of("n2")));
    }
  }

  @Test
  void changesOfMembers() throws Exception {
    try (Node node = start()) {
      increment(node);
      Membership members = node.membership();
      Change larger = new Change.Set(List.of(Seat.parse(N1), Seat.parse("n2@127.0.0.1:2")));
      Plan plan = get(members.plan(larger));
      Plan.Strength after = plan.after();
      assertThat(after.configuration().ids()).hasSize(2);
      assertThat(after.configuration().sameSeats(plan.before().configuration())).isFalse();
      Plan.Copy copy = plan.copies().get(0);
      assertThat(copy.to()).isEqualTo(NodeId.of("n2"));

      Change.Whole whole = new Change.Whole(List.of(Seat.parse(N1)), "all");
      ChangeOutcome.Active active = (ChangeOutcome.Active) get(members.change(whole, line -> {}));
      assertThat(active.configuration().quorum()).isEqualTo("all");

      MembershipStatus status = get(members.status());
      assertThat(status.made()).isEqualTo(active.era());
      List<MembershipStatus.Standing> standings = status.standings();
      assertThat(standings.get(0).id()).isEqualTo(NodeId.of("n1"));
      assertThat(standings.get(0).isHeard()).isTrue();
      assertThat(MembershipStatus.Standing.SILENT).isEqualTo(Duration.ofSeconds(2));
    }
  }

  @Test
  void registers() throws Exception {
    try (MemoryNode node = builder().set("synod.variant", "abd").startMemory()) {
      SharedMemory memory = node;
      get(memory.write("x".repeat(SharedMemory.LONGEST_NAME), new byte[] {7}));
      assertThat(get(memory.read("x".repeat(512))).orElseThrow()).containsExactly(7);
      CompletionStage<Counts> counts = node.counts();
      assertThat(get(counts).plus(Counts.NONE).writes()).isEqualTo(1);
    }
  }

  @Test
  void onlyTheWriterWrites() throws Exception {
    try (MemoryNode node = builder().set("synod.variant", "abd").set("synod.memory.writer", "n2")
        .set("synod.members", N1 + ",n2@127.0.0.1:2").startMemory()) {
      assertThatThrownBy(() -> get(node.write("x", new byte[1])))
          .hasCauseInstanceOf(NotTheWriterException.class);
    }
  }

  @Test
  void configurations() throws BadConfiguration {
    NodeConfig config = NodeConfig.resolve(Synod.catalog(), Inputs.of(Map.of("synod.node", "n1",
        "synod.members", N1, "synod.variant", "winter")));
    Configuration founders = config.founders();
    assertThat(founders.flaw()).isEmpty();
    assertThat(founders.members().get(0).place()).isEqualTo("127.0.0.1:1");
    assertThat(Member.founding("n1", "127.0.0.1:1").incarnation()).isEqualTo(Incarnation.FOUNDING);
    assertThat(config.modules().get(Slot.STORAGE).meaning()).contains(" ");

    List<String> errors = List.of();
    try {
      NodeConfig.resolve(Synod.catalog(), Inputs.of(Map.of("synod.nod", "n1")));
    } catch (BadConfiguration e) {
      errors = e.errors();
    }
    assertThat(errors).anyMatch(error -> error.contains("synod.nod:"));

    Settings client = Settings.DEFAULTS.with(ClientSettings.BACKOFF_LEAST, Duration.ofMillis(20));
    assertThat(client.get(ClientSettings.BACKOFF_MOST)).isEqualTo(Duration.ofMillis(500));
    assertThat(client.get(ClientSettings.all().get(5))).isEqualTo(Duration.ofMillis(20));
  }

  @Test
  void leases() throws Exception {
    NamedLeases leases = new NamedLeases();
    NamedLeases.Grant grant = leases.acquire("printer", "a", 100, 0).orElseThrow();
    assertThat(leases.acquire("printer", "b", 100, 50)).isEmpty();
    assertThat(leases.renew("printer", grant.token(), 100, 50))
        .contains(new NamedLeases.Grant("a", 1, 150, false));
    assertThat(leases.revoke("printer", 60)).hasValue(150);

    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    leases.copy().writeTo(new DataOutputStream(bytes));
    NamedLeases read =
        NamedLeases.readFrom(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
    assertThat(read.grants()).isEqualTo(Map.of("printer", new NamedLeases.Grant("a", 1, 150, true)));
    assertThat(read.release("printer", 1, 70)).isTrue();
    assertThat(read.held("printer", 70)).isEmpty();
    assertThat(NamedLeases.MOST).isEqualTo(1_000_000);
  }

  @Test
  void simulation() {
    SimulationReport report = SimulatedCluster.of(Counter::new).commands(random -> new byte[0])
        .model(Counter::new).state(counter -> counter.query(null)).variant("spring").nodes(3)
        .seconds(1).load(2, 5).faults(EnumSet.of(FaultKind.LOSS)).run(1);

    assertThat(report.firstViolation()).isEmpty();
    assertThat(report.commands()).isPositive();
    assertThat(report.faults()).isSubsetOf(FaultKind.parse("loss"));
    assertThat(FaultKind.values()).allMatch(kind -> FaultKind.parse(kind.label()).contains(kind));
  }

  @Test
  void theStorageAndTheElectionOfTheExampleServeAndRestart() throws Exception {
    NodeBuilder builder =
        builder().set("synod.storage", "plain-files").set("synod.election", "highest");
    try (Node node = builder.stateMachine(new Counter()).start()) {
      increment(node);
      get(node.snapshot());
      increment(node);
    }
    try (Node node = builder.stateMachine(new Counter()).start()) {
      assertThat(increment(node)).isEqualTo(3);
    }
    assertThatThrownBy(() -> builder.set("example.highest.timeout", "60ms").start())
        .hasMessageContaining("must be at least twice");
  }

  private record Wrapper(Node node) implements Node {
    @Override public CompletionStage<Outcome> submit(byte[] bytes) { return node.submit(bytes); }
    @Override public CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId min, byte[] query) {
      return node.read(mode, min, query);
    }
    @Override public CompletionStage<NodeStatus> status() { return node.status(); }
    @Override public Membership membership() { return node.membership(); }
    @Override public CompletionStage<SnapshotInfo> snapshot() { return node.snapshot(); }
    @Override public CompletionStage<Void> stopped() { return node.stopped(); }
    @Override public void close() { node.close(); }
    @Override public void kill() { node.kill(); }
  }
}
