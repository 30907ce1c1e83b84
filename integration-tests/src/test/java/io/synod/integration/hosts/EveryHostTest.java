package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.PATIENCE;
import static io.synod.integration.hosts.CounterHosts.join;
import static io.synod.integration.hosts.CounterHosts.name;
import static io.synod.integration.hosts.EveryHostProcess.GROUPS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.ServerProcess;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each host is a process. The first one is that of the test, which writes and operates. */
@Tag("slow")
class EveryHostTest {
  private final List<Integer> ports = FreePorts.find(5);
  private final String members = IntStream.of(1, 2, 3).mapToObj(i -> name(i) + "@" + address(i))
      .collect(Collectors.joining(","));
  private final Map<Integer, ServerProcess> processes = new TreeMap<>();
  private final List<String> made = new CopyOnWriteArrayList<>();
  private final AtomicBoolean isOver = new AtomicBoolean();
  private final AtomicLong rounds = new AtomicLong();

  @TempDir
  private Path directory;

  @AfterEach
  void stop() {
    isOver.set(true);
    processes.values().forEach(ServerProcess::close);
  }

  private String address(int host) {
    return FreePorts.HOST + ":" + ports.get(host - 1);
  }

  private void start(int... hosts) {
    IntStream.of(hosts).forEach(i -> processes.put(i, ServerProcess.start(directory,
        ServerProcess.program(System.getProperty("java.class.path"),
            EveryHostProcess.class.getName(), name(i).name(), members, address(i)), Map.of())));
  }

  @Test
  void groupsGrowFromThreeHostsToFiveAndBackWithoutASecondStateMachine() throws Exception {
    start(2, 3);
    try (Host first =
        EveryHostProcess.start("n1", members, address(1), directory.resolve("n1"), made::add)) {
      awaitHosts(first, 3);
      CompletableFuture<Void> writes = CompletableFuture.runAsync(
          () -> write(first), task -> new Thread(task, "writer").start());
      start(4, 5);
      awaitHosts(first, 5);
      awaitWrite(writes);
      IntStream.of(4, 5).forEach(i -> join(first.change(new HostChange.Drain(name(i)))));
      awaitHosts(first, 3);
      for (int host = 4; host <= 5; host++) {
        NodeId leaving = name(host);
        processes.get(host).close();
        await().atMost(PATIENCE).ignoreExceptions()
            .untilAsserted(() -> join(first.change(new HostChange.Remove(leaving))));
      }
      awaitWrite(writes);
      isOver.set(true);
      join(writes);
    }
    List<String> once = GROUPS.stream().map(EveryHostProcess.MADE::concat).toList();
    assertThat(made).containsExactlyInAnyOrderElementsOf(once);
    processes.values().forEach(host -> {
      assertThat(EveryHostProcess.madeIn(host.out() + host.err()))
          .containsExactlyInAnyOrderElementsOf(once);
      assertThat((host.out() + host.err()).lines().filter(line -> line.contains("logicalState")))
          .as("only the application's groups lack that method")
          .allMatch(line -> GROUPS.stream().anyMatch(group -> line.contains("[" + group + " ")));
    });
  }

  private static void awaitHosts(Host asked, int number) {
    await().atMost(PATIENCE.multipliedBy(2)).until(() -> GROUPS.stream().map(asked::group).allMatch(
        group -> group.filter(now -> !now.moving() && now.hosts().size() == number).isPresent()));
  }

  private void awaitWrite(CompletableFuture<Void> writes) {
    long before = rounds.get();
    await().atMost(PATIENCE).until(() -> rounds.get() > before + 1 || writes.isDone());
  }

  /** No acknowledged command is lost, and none is applied twice. */
  private void write(Host through) {
    Map<String, Long> least = new TreeMap<>();
    for (long sent = 1; !isOver.get(); sent++) {
      for (String group : GROUPS) {
        if (join(through.client().group(group).submit(new byte[0])) instanceof Outcome.Applied it) {
          long count = ByteBuffer.wrap(it.result()).getLong();
          assertThat(count).isBetween(least.getOrDefault(group, 1L), sent);
          least.put(group, count + 1);
          rounds.addAndGet(group.equals(GROUPS.get(0)) ? 1 : 0);
        }
      }
    }
  }
}
