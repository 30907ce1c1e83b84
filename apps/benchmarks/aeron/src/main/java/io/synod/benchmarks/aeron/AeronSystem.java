package io.synod.benchmarks.aeron;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;

/** The members, and one client whose thread sends commands and receives the answers. */
final class AeronSystem implements ComparedSystem {
  private static final Outcome APPLIED = new Outcome.Applied(InstanceId.FIRST, new byte[0]);
  private static final long KEEP_ALIVE_NANOS = 1_000_000_000;
  private static final long CONNECT_NANOS = 30_000_000_000L;

  private final List<AeronNode> nodes = new ArrayList<>();
  private final Queue<Command> waiting = new ConcurrentLinkedQueue<>();
  private final Map<Long, CompletableFuture<Outcome>> sent = new HashMap<>();
  private final Thread thread = new Thread(this::run, "aeron-client");
  private MediaDriver driver;
  private AeronCluster client;
  private volatile boolean closing;

  private record Command(byte[] bytes, CompletableFuture<Outcome> answer) {}

  static AeronSystem start(Setup setup) throws InterruptedException {
    List<Integer> ports = FreePorts.forUdp(AeronNode.ports(setup.nodes()));
    AeronSystem system = new AeronSystem();
    // Aeron's documentation recommends shared memory for buffers, because files on a disk are
    // written back.
    Path shared = Path.of("/dev/shm", setup.directory().getFileName().toString());
    for (int i = 0; i < setup.nodes(); i++) {
      system.nodes.add(new AeronNode(i, ports, setup, shared));
    }
    system.driver = MediaDriver.launch(new MediaDriver.Context()
        .aeronDirectoryName(shared.resolve("client").toString())
        .threadingMode(ThreadingMode.SHARED)
        .dirDeleteOnStart(true).dirDeleteOnShutdown(true));
    // The client asks only once, and a member may drop a request that arrives during an election.
    if (!Wait.until(Duration.ofMinutes(2), 10,
        () -> system.nodes.stream().allMatch(AeronNode::knowsItsLeader))) {
      throw new IllegalStateException("no leader after two minutes");
    }
    system.client = AeronCluster.connect(new AeronCluster.Context()
        .aeronDirectoryName(system.driver.aeronDirectoryName())
        .ingressChannel("aeron:udp?term-length=16m").ingressEndpoints(AeronNode.ingress(ports))
        .egressChannel(AeronNode.udp(0)).messageTimeoutNs(CONNECT_NANOS)
        .egressListener((session, time, buffer, offset, length, header) ->
            system.sent.remove(buffer.getLong(offset)).complete(APPLIED)));
    system.thread.start();
    return system;
  }

  private void run() {
    BackoffIdleStrategy idle = new BackoffIdleStrategy();
    ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    long number = 0;
    long keptAlive = System.nanoTime();
    while (!closing) {
      int work = client.pollEgress();
      Command next = waiting.peek();
      if (next != null) {
        buffer.putLong(0, number);
        buffer.putBytes(Long.BYTES, next.bytes());
        if (client.offer(buffer, 0, Long.BYTES + next.bytes().length) > 0) {
          waiting.remove();
          sent.put(number++, next.answer());
          work++;
        }
      }
      if (System.nanoTime() - keptAlive > KEEP_ALIVE_NANOS) {
        keptAlive = System.nanoTime();
        client.sendKeepAlive();
      }
      idle.idle(work);
    }
  }

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    CompletableFuture<Outcome> answer = new CompletableFuture<>();
    waiting.add(new Command(command, answer));
    return answer;
  }

  @Override
  public long applied(int node) {
    return nodes.get(node).count();
  }

  @Override
  public void close() {
    closing = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    client.close();
    driver.close();
    nodes.forEach(AeronNode::close);
  }
}
