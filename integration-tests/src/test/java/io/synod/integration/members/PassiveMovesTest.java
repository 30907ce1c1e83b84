package io.synod.integration.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Incrementers;
import io.synod.integration.harness.PassiveAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes as in {@code examples/cluster}, under load: what votes for them goes from the
 * processes to three disks, to three databases, to processes and disks, to Cheap Paxos, and back:
 * the sequence of commands in {@code docs/passive.md}.
 */
@Tag("slow")
class PassiveMovesTest {
  private static final int CLIENTS = 4;

  @TempDir
  private Path directory;
  private Cluster cluster;

  @BeforeEach
  void start() throws IOException {
    for (int i = 1; i <= 3; i++) {
      Files.createDirectories(PassiveAddresses.disk(directory, i));
    }
    cluster = Cluster.started(directory, Map.of());
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void acceptorsMoveThroughAllKindsUnderLoad() throws Exception {
    try (Incrementers load = new Incrementers(cluster, "kinds", CLIENTS)) {
      load.awaitMore();
      load.during(() -> cluster.set("majority", cluster.processes("proposer"),
          PassiveAddresses.disks(directory, 3)));
      load.during(() -> cluster.set("majority", cluster.processes("proposer"),
          PassiveAddresses.databases(directory, 3)));
      whileADatabaseHangs(() -> load.awaitMore());
      load.during(() -> cluster.set("majority", cluster.processes("acceptor"),
          PassiveAddresses.disks(directory, 2)));
      cluster.members(List.of(0, 1));
      load.during(() -> cluster.set(
          "cheap", Stream.of(cluster.seats(0, 1), cluster.seats(2) + "=auxiliary"), Stream.of()));
      load.during(() -> cluster.set("majority", cluster.processes("acceptor"), Stream.of()));
      cluster.members(List.of(0, 1, 2));
      load.awaitMore();
      load.endAndCheck();
    }
    assertThat(cluster.status(cluster.awaitLeader()).path("era").asLong()).isEqualTo(5);
    cluster.awaitAgreement();
  }

  /** Holds the row that every step begins with. */
  private void whileADatabaseHangs(Runnable then) throws SQLException {
    try (Connection holder = DriverManager.getConnection(PassiveAddresses.database(directory, 2));
        Statement lock = holder.createStatement()) {
      holder.setAutoCommit(false);
      lock.execute("SELECT * FROM synod_acceptor FOR UPDATE");
      then.run();
      holder.rollback();
    }
  }

  @Test
  void oneProcessAndAMajorityOfDisksAreEnough() throws IOException {
    cluster.set("majority", cluster.processes("proposer"), PassiveAddresses.disks(directory, 3));
    try (Incrementers load = new Incrementers(cluster, "lone", CLIENTS)) {
      load.awaitMore();
      Files.move(PassiveAddresses.disk(directory, 2), directory.resolve("unplugged"));
      load.awaitMore();
      int last = cluster.awaitLeader();
      load.during(() ->
          cluster.kill(IntStream.range(0, Cluster.SIZE).filter(i -> i != last).toArray()));
      Files.move(directory.resolve("unplugged"), PassiveAddresses.disk(directory, 2));
      cluster.startMissing();
      load.awaitMore();
      load.endAndCheck();
    }
    cluster.awaitAgreement();
  }
}
