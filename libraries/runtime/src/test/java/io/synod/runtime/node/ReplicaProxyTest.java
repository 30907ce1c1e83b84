package io.synod.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.synod.api.host.GroupId;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.NodeResources;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.callbacks.CallbackExecutor;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplicaProxyTest {
  private static final int ROOM_BYTES = 1_000;

  private final CallbackExecutor callbacks = new CallbackExecutor("host", "host", Optional.empty());
  private final AtomicLong room = new AtomicLong(ROOM_BYTES);

  @AfterEach
  void close() {
    callbacks.close();
  }

  private ReplicaProxy neverLoaded(String group, long timeoutNanos) {
    GroupId id = new GroupId(group, 1);
    return new ReplicaProxy(id, new NodeId("n1"), () -> {}, new ReplicaProxy.Host(
        callbacks, mock(ClusterAccess.class), mock(NodeResources.class), room, timeoutNanos));
  }

  private static CompletableFuture<Outcome> submit(ReplicaProxy proxy, int bytes) {
    return proxy.handle().submit(new byte[bytes]).toCompletableFuture();
  }

  private static Reason reasonOf(CompletableFuture<Outcome> outcome) {
    return ((Outcome.Rejected) outcome.orTimeout(30, TimeUnit.SECONDS).join()).reason();
  }

  @Test
  void theCallsThatWaitForAllReplicasOfAHostShareOneLimit() {
    ReplicaProxy first = neverLoaded("first", TimeUnit.HOURS.toNanos(1));
    ReplicaProxy second = neverLoaded("second", TimeUnit.HOURS.toNanos(1));
    CompletableFuture<Outcome> large = submit(first, ROOM_BYTES);

    assertThat(reasonOf(submit(second, 1))).isEqualTo(Reason.OVERLOADED);
    assertThat(large).isNotDone();

    first.ended(Optional.empty());
    assertThat(reasonOf(large)).isEqualTo(Reason.CLOSED);
    assertThat(room).hasValue(ROOM_BYTES);
  }

  @Test
  void aCallThatHasWaitedTooLongIsRejectedAndFreesItsBytes() {
    assertThat(reasonOf(submit(neverLoaded("group", 1), ROOM_BYTES))).isEqualTo(Reason.UNAVAILABLE);
    assertThat(room).hasValue(ROOM_BYTES);
  }
}
