package io.synod.examples.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.examples.wallet.Wallets.Book;
import io.synod.examples.wallet.Wallets.Total;
import io.synod.junit.SynodHosts;
import io.synod.typed.RequestFailedException;
import io.synod.typed.StateClient;
import io.synod.typed.rocksdb.RocksStateMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class WalletHostsTest {
  private static final List<String> ACCOUNTS =
      IntStream.range(0, 12).mapToObj(number -> "account-" + number).toList();

  @RegisterExtension
  final SynodHosts hosts =
      SynodHosts.of(group -> new RocksStateMachine<>(WalletsOne.TYPES, WalletsOne.empty()))
          .groups("wallets-0", "wallets-1", "wallets-2");

  @Test
  void theTotalSurvivesAnUpgradeAndARestore() throws Exception {
    Path backup;
    try (var wallets = connect()) {
      ACCOUNTS.forEach(account -> wallets.submit(new Book(account, 100, "")));
      assertThatThrownBy(() -> book(wallets, "a note")).hasMessageContaining("needs version 2");
      try (var transfers = new SteadyTransfers(wallets, ACCOUNTS)) {
        transfers.awaitMore();
        hosts.install(group -> new RocksStateMachine<>(Wallets.TYPES, Wallets.empty()));
        hosts.rollingRestart();
        transfers.awaitMore();
        assertThat(total(wallets)).isEqualTo(1200);
        backup = hosts.backup();
        transfers.awaitMore();
      }
      assertThat(total(wallets)).isEqualTo(1200);
      book(wallets, "a note");
    }

    hosts.restore(backup);

    try (var wallets = connect()) {
      assertThat(total(wallets)).isEqualTo(1200);
      book(wallets, "a note");
    }
  }

  private StateClient<Wallets> connect() {
    return StateClient.of(Wallets.TYPES, hosts.client()).sharded(Wallets.GROUPS, "accounts/*");
  }

  private static void book(StateClient<Wallets> wallets, String note) {
    Wallets.GROUPS.forEach(group -> wallets.group(group).submit(new Book("nobody", 0, note)));
  }

  /** The first total that can be read: open transactions and old leases may delay it. */
  private static long total(StateClient<Wallets> wallets) {
    return await().atMost(Duration.ofMinutes(1))
        .ignoreExceptionsInstanceOf(RequestFailedException.class)
        .until(() -> wallets.transactInEachGroup(Total::new), totals -> true)
        .stream().reduce(0L, Long::sum);
  }
}
