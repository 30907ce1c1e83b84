package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Change;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.api.replication.Outcome;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What three nodes tell their listeners. */
class NodeListenerTest {
  @TempDir Path directory;

  private final Map<String, Node> nodes = new LinkedHashMap<>();
  /** The calls of all nodes in order. */
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final AtomicLong highest = new AtomicLong();

  private class Recorder implements NodeListener {
    private final String node;

    Recorder(String node) {
      this.node = node;
    }

    @Override
    public void leadershipGained(long fencingToken) {
      assertThat(Thread.currentThread().getName()).contains("callbacks");
      calls.add(node + (fencingToken > highest.getAndSet(fencingToken) ? " leads" : " is late"));
    }

    @Override
    public void leadershipLost() {
      calls.add(node + " led");
    }

    @Override
    public void configurationChanged(Era era, Configuration configuration) {
      calls.add(node + " era " + era.number());
    }

    @Override
    public void caughtUp() {
      calls.add(node + " caught up");
    }
  }

  private Node start(String id) throws Exception {
    Node node = Synod.node().set("synod.node", id).set("synod.cluster", "listeners-" + directory)
        .set("synod.members", "n1@localhost:1,n2@localhost:2,n3@localhost:3")
        .set("synod.transport", "local").set("synod.data", directory.resolve(id).toString())
        .stateMachine(new CountingMachine()).start();
    nodes.put(id, node);
    return node;
  }

  private void startAll() throws Exception {
    for (String id : List.of("n1", "n2", "n3")) {
      start(id).addListener(new Recorder(id));
    }
    for (String id : List.of("n1", "n2", "n3")) {
      awaitCall(id + " caught up");
      awaitCall(id + " era 0");
    }
  }

  @AfterEach
  void closeAll() {
    nodes.values().forEach(Node::close);
  }

  private void awaitCall(String call) {
    await().atMost(60, TimeUnit.SECONDS).untilAsserted(() -> assertThat(calls).contains(call));
  }

  private void transferTo(String id) throws Exception {
    // A node that leads already is not told so again.
    if (!nodes.get(id).status().toCompletableFuture().get().leading()) {
      calls.clear();
    }
    nodes.get("n1").membership().transferLeadership(NodeId.of(id)).toCompletableFuture().get();
    awaitCall(id + " leads");
  }

  @Test
  void theStatusHasTheWarningOfAListenerUntilItIsRemoved() throws Exception {
    Node node = start("n1");
    NodeListener failing = new NodeListener() {
      @Override
      public void warnThrough(Consumer<Optional<String>> warning) {
        warning.accept(Optional.of("no database"));
        calls.add("warned");
      }
    };
    node.addListener(failing);
    awaitCall("warned");
    assertThat(node.status().toCompletableFuture().get().warning()).contains("no database");
    node.removeListener(failing);
    assertThat(node.status().toCompletableFuture().get().warning()).isEmpty();
  }

  @Test
  void listenersAreToldOfLeadersConfigurationsAndCatchUp() throws Exception {
    startAll();
    transferTo("n2");
    transferTo("n3");
    awaitCall("n2 led");
    nodes.get("n3").membership().change(new Change.Remove(NodeId.of("n1")), progress -> {})
        .toCompletableFuture().get();
    awaitCall("n3 era 1");
    nodes.get("n3").close();
    awaitCall("n3 led");
    assertThat(calls).noneMatch(call -> call.endsWith("late"));
  }

  @Test
  @Tag("slow")
  void aTokenAdmitsCommandsOnlyUnderItsOwnLeadership() throws Exception {
    startAll();
    transferTo("n2");
    long first = highest.get();
    transferTo("n3");
    transferTo("n2");
    assertThat(submit("n2", highest.get())).isInstanceOf(Outcome.Applied.class);
    assertThat(List.of(submit("n2", first), submit("n3", highest.get())))
        .extracting("reason").containsOnly(Outcome.Rejected.Reason.CLOSED);
  }

  private Outcome submit(String id, long token) throws Exception {
    return nodes.get(id).asLeader(token).submit(new byte[8]).toCompletableFuture().get();
  }

  @Test
  void aSlowListenerReceivesTheNewestState() throws Exception {
    startAll();
    transferTo("n2");
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch held = new CountDownLatch(1);
    nodes.get("n2").addListener(new Recorder("slow") {
      @Override
      public void configurationChanged(Era era, Configuration configuration) {
        begun.countDown();
        try {
          held.await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    });
    begun.await();
    transferTo("n1");
    transferTo("n3");
    held.countDown();
    awaitCall("slow led");
    assertThat(calls.stream().filter(call -> call.startsWith("slow led"))).hasSize(1);
  }

  @Test
  void aRemovedListenerLosesTheLeadershipAndMayBeAddedAgain() throws Exception {
    startAll();
    transferTo("n2");
    Recorder part = new Recorder("part");
    highest.set(0);
    nodes.get("n2").addListener(part);
    awaitCall("part leads");

    nodes.get("n2").removeListener(part);
    awaitCall("part led");
    calls.clear();
    highest.set(0);
    nodes.get("n2").addListener(part);
    awaitCall("part leads");
    nodes.get("n2").removeListener(part);
    nodes.get("n2").addListener(part);

    awaitCall("part is late");
    assertThat(calls).filteredOn(call -> call.matches("part (leads|led|is late)"))
        .containsExactly("part leads", "part led", "part is late");
  }
}
