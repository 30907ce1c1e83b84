package io.synod.integration.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.node.ClusterAccess;
import io.synod.api.replication.Outcome;
import io.synod.examples.wallet.Wallets;
import io.synod.examples.wallet.Wallets.Balance;
import io.synod.examples.wallet.Wallets.Book;
import io.synod.typed.RequestFailedException;
import io.synod.typed.StateClient;
import io.synod.typed.TypedClient;
import io.synod.typed.Types;
import io.synod.typed.commit.TransactionClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A client that dies in the middle of a transaction. */
final class DeadClient {
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private DeadClient() {}

  /** Books 5 for ann under each name, and dies when all but the {@code lost} ones have voted. */
  static void abandon(
      Map<String, ClusterAccess> groups, Function<String, Types<Wallets>> types, String... lost) {
    Map<String, CompletableFuture<Outcome>> votes = new ConcurrentHashMap<>();
    List.of(lost).forEach(name -> votes.put(name, CompletableFuture.completedFuture(null)));
    new TransactionClient(name -> new TypedClient<>(types.apply(name), command -> {
      votes.computeIfAbsent(name, first -> groups.get(name).submit(command).toCompletableFuture());
      return new CompletableFuture<>();
    }, groups.get(name)::read))
        .begin(groups.keySet().stream().map(to -> Map.entry(to, new Book("ann", 5, ""))).toList())
        .commitAsync();
    await().atMost(PATIENCE).until(() -> votes.size() == groups.size());
    assertThat(votes.values()).map(CompletableFuture::join).filteredOn(Objects::nonNull)
        .hasOnlyElementsOfType(Outcome.Applied.class);
  }

  static void awaitAnn(StateClient<Wallets> group, long balance) {
    await().atMost(PATIENCE).ignoreExceptionsInstanceOf(RequestFailedException.class)
        .until(() -> group.query(new Balance("ann")) == balance);
  }
}
