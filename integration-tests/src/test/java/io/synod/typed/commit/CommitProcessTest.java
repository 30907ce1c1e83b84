package io.synod.typed.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.client.SynodClient;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.tools.bank.Bank;
import io.synod.tools.cluster.ServerProcess;
import io.synod.typed.CommandFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two separate clusters and a client, each in a process. */
@Tag("slow")
class CommitProcessTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir Path directory;
  private final List<String> addresses =
      NodeAddresses.free(2).stream().map(node -> node.listen().toString()).toList();
  private final List<ServerProcess> processes = new ArrayList<>();

  @AfterEach
  void killAll() {
    processes.forEach(ServerProcess::kill);
    processes.forEach(ServerProcess::close);
    processes.clear();
  }

  @Test
  void groupsFinishTransactionsAfterTheClientAndAllNodesWereKilled() {
    start("a");
    start("b");
    try (SynodClient a = BankProcess.connect("a", addresses.get(0));
        SynodClient b = BankProcess.connect("b", addresses.get(1))) {
      withLocks(a, 0);
      withLocks(b, 0);
      start("client");
      await().atMost(LIMIT).until(() -> Files.exists(directory.resolve(BankProcess.STUCK)));
      assertThat(withLocks(a, 2).booked()).containsExactly(2);
      assertThat(withLocks(b, 2).booked()).isEmpty();

      killAll();
      start("a", "with a finisher");
      start("b", "with a finisher");

      assertThat(withLocks(a, 0).booked()).containsExactlyInAnyOrder(1, 2);
      assertThat(withLocks(b, 0).booked()).containsExactlyInAnyOrder(1, 2);
    }
  }

  private static Bank.Report withLocks(SynodClient group, int locks) {
    return await().atMost(LIMIT).ignoreException(CommandFailedException.class).until(
        () -> BankProcess.typed(group).submit(new Bank.Inspect()), seen -> seen.locks() == locks);
  }

  private void start(String role, String... more) {
    List<String> command = new ArrayList<>(ServerProcess.program(
        System.getProperty("java.class.path"), BankProcess.class.getName(), role));
    command.addAll(addresses);
    command.addAll(List.of(more));
    processes.add(ServerProcess.start(directory, command, Map.of()));
  }
}
