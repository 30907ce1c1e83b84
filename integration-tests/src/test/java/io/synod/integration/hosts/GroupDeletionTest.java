package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.join;
import static io.synod.integration.hosts.CounterHosts.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.HostChange;
import io.synod.api.replication.CommandRejectedException;
import io.synod.examples.embedding.Counter;
import io.synod.testkit.decorator.ForwardingMachine;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All deletions are requested at n1, which has no copy. */
@Tag("slow")
class GroupDeletionTest {
  private static final List<String> VARIANTS =
      List.of("multi-paxos", "cheap-paxos", "vertical-paxos");

  @TempDir
  private Path directory;
  private CounterHosts hosts;
  private volatile Supplier<Optional<byte[]>> command = () -> Optional.of(new byte[1]);

  /** May be deleted while its count is even. */
  private final class Guarded extends ForwardingMachine {
    Guarded() {
      super(new Counter());
    }

    @Override
    public Optional<byte[]> beforeDeletion() {
      return command.get();
    }

    @Override
    public byte[] apply(Context context, ByteBuffer bytes) {
      if (!bytes.hasRemaining()) {
        return super.apply(context, bytes);
      } else if (ByteBuffer.wrap(query(context, ByteBuffer.allocate(0))).getLong() % 2 == 1) {
        throw new CommandRejectedException("the count is odd");
      }
      return new byte[0];
    }
  }

  @BeforeEach
  void start() throws Exception {
    hosts = new CounterHosts(directory);
    hosts.machines = group -> group.name().startsWith("plain") ? new Counter()
        : new ForwardingMachine(new Guarded()) {};
    hosts.start(1, 2, 3, 4, 5);
    hosts.until(all -> all.hosts().size() == 5);
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  private void create(String group, String variant, int... at) {
    join(hosts.host(1).create(GroupSpec.named(group).variant(variant)
        .on(IntStream.of(at).mapToObj(host -> name(host)).toList())));
  }

  private CompletionStage<Void> delete(String group) {
    return hosts.host(1).change(new HostChange.Delete(group));
  }

  private void force(String group) {
    join(hosts.host(1).change(new HostChange.Delete(group, true)));
  }

  private void assertRefused(String group, String reason) {
    assertThatThrownBy(() -> join(delete(group))).cause()
        .isInstanceOf(IllegalArgumentException.class).hasMessageContainingAll(group, reason);
  }

  private void assertOnlyEvenCountsAreDeleted(Runnable before) {
    VARIANTS.forEach(variant -> create(variant, variant, 4, 5, 3));
    hosts.assertCountTo(1, VARIANTS);
    before.run();
    VARIANTS.forEach(group -> assertRefused(group, "the count is odd"));
    hosts.assertCountTo(2, VARIANTS);
    VARIANTS.forEach(group -> join(delete(group)));
    assertThat(join(hosts.host(1).overview()).groups()).isEmpty();
  }

  @Test
  void aGroupIsDeletedOnlyAfterItHasAppliedItsCommand() {
    assertOnlyEvenCountsAreDeleted(() -> {});
  }

  @Test
  void aSleepingGroupIsAskedAlsoIfItsLeaderIsGone() {
    assertOnlyEvenCountsAreDeleted(() -> {
      hosts.until(all -> all.groups().stream().allMatch(GroupStatus::resting));
      hosts.stop(4);
    });
  }

  @Test
  void aMethodThatFailsKeepsTheGroupRunningUntilItIsForced() {
    create("g", "multi-paxos", 4);
    command = () -> {
      throw new AssertionError("broken");
    };
    assertRefused("g", "beforeDeletion() threw java.lang.AssertionError: broken");
    command = () -> null;
    assertRefused("g", "--force");
    hosts.assertCountTo(1, List.of("g"));
    force("g");
    assertThat(hosts.host(1).group("g")).isEmpty();
  }

  @Test
  void aLaterGroupOfTheSameNameIsNotDeleted() {
    create("g", "multi-paxos", 4);
    CompletableFuture<Void> asked = new CompletableFuture<>();
    CompletableFuture<Optional<byte[]>> answer = new CompletableFuture<>();
    command = () -> {
      asked.complete(null);
      return join(answer);
    };
    CompletionStage<Void> late = delete("g");
    join(asked);
    force("g");
    create("g", "multi-paxos", 5);
    answer.complete(Optional.empty());
    join(late);
    assertThat(hosts.host(1).group("g")).isPresent();
  }

  @Test
  void withoutAQuorumForceIsNeededUnlessACopySaysThatThereIsNoCommand() {
    create("plain", "multi-paxos", 4, 5, 3);
    create("plain-lost", "multi-paxos", 4);
    create("guarded", "multi-paxos", 4, 5, 3);
    create("auxiliary", "cheap-paxos", 4, 5, 3);
    hosts.stop(4, 5);
    join(delete("plain"));
    List<String> staying = List.of("plain-lost", "guarded", "auxiliary");
    for (CompletionStage<Void> deletion : staying.stream().map(this::delete).toList()) {
      assertThatThrownBy(() -> join(deletion)).cause().isInstanceOf(IllegalStateException.class)
          .hasMessageContainingAll("is not deleted", "--force");
    }
    staying.forEach(this::force);
    assertThat(join(hosts.host(1).overview()).groups()).isEmpty();
  }
}
