package io.synod.tools.demo;

import io.synod.api.abd.AbdNode;
import io.synod.testkit.linearizability.LinearizabilityChecker;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.ValueModel;
import io.synod.tools.scenario.Run;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Clients that each send one read or write after the other, to any running node, and record all of
 * them. Clients and statistics are used on one thread only.
 */
final class AbdLoad extends DemoLoad {
  static final int REGISTERS = 16;
  private static final double READS = 0.7;
  private static final long PAUSE_MILLIS = 5;
  private static final long PACE_MILLIS = 2;

  private final AbdCluster cluster;
  private final Random random = new Random(1);
  private final CompletableFuture<Void> drained = new CompletableFuture<>();
  private boolean ending;
  private int waiting;
  private long written;

  AbdLoad(Run run, DemoPlan plan, AbdCluster cluster) {
    super(run, plan);
    this.cluster = cluster;
  }

  @Override
  void startClients() {
    thread.execute(() -> IntStream.range(0, plan.clients()).forEach(this::next));
    run.say(plan.clients() + " clients read and write " + REGISTERS
        + " registers, each operation at any node, all recorded");
  }

  @Override
  boolean endClients(long millis) throws InterruptedException {
    thread.execute(() -> {
      ending = true;
      checkDrained();
    });
    try {
      drained.orTimeout(millis, TimeUnit.MILLISECONDS).get();
      return true;
    } catch (ExecutionException e) {
      return false; // the time has passed
    }
  }

  /** Ends the clients, reads each register at each node, and checks the history. */
  DemoReport check() throws InterruptedException {
    DemoReport report = end();
    List<Operation> finalReads = new ArrayList<>();
    boolean agree = true;
    for (int i = 0; i < REGISTERS; i++) {
      agree &= readEverywhere(register(i), finalReads).size() == 1;
    }
    report.checkHistory(new LinearizabilityChecker(ValueModel.register()), finalReads,
        "everything on " + REGISTERS + " registers");
    report.checkAgreement(agree, "each register read at each node at the end");
    boolean answered = !drained.isCompletedExceptionally();
    report.require(answered && statistics.writes() > 0 && statistics.reads() > 0);
    report.checks.put("nodesAgree", agree)
        .put("answered", "answered", answered).as(answered ? "all" : "NOT ALL")
        .note("requests that were open at the end")
        .put("written", "written", statistics.writes())
        .note("acknowledged writes, two round trips each")
        .put("read", "read", statistics.reads()).note("reads, one or two round trips each")
        .put("indeterminate", "unknown outcome", statistics.indeterminateCount())
        .note("writes in progress at a killed node: this is allowed")
        // Writes replace each other, so lost and duplicated ones show only in the history.
        .put("acknowledged", statistics.writes()).put("lost", null).put("duplicated", null);
    return report;
  }

  /** The different values of a register at all nodes. Adds these reads to the list. */
  private Set<Optional<String>> readEverywhere(String register, List<Operation> reads) {
    Set<Optional<String>> found = new HashSet<>();
    for (int i = 0; i < cluster.size(); i++) {
      long invoked = System.nanoTime();
      Optional<String> value = text(cluster.node(i).read(register).toCompletableFuture().join());
      reads.add(Operation.read(-1, register, value.orElse(null), invoked, System.nanoTime()));
      found.add(value);
    }
    return found;
  }

  private static String register(int number) {
    return "register-" + number;
  }

  private void next(int client) {
    if (ending) {
      return;
    }
    AbdNode node = cluster.node(random.nextInt(cluster.size()));
    if (node == null) {
      after(PAUSE_MILLIS, client);
      return;
    }
    waiting++;
    String register = register(random.nextInt(REGISTERS));
    if (random.nextDouble() < READS) {
      read(client, node, register);
    } else {
      write(client, node, register);
    }
  }

  private void read(int client, AbdNode node, String register) {
    long invoked = System.nanoTime();
    node.read(register).whenCompleteAsync((value, failure) -> {
      if (failure == null) {
        statistics.read(invoked);
        statistics.record(Operation.read(
            client, register, text(value).orElse(null), invoked, System.nanoTime()));
      } else {
        statistics.refused();
      }
      answered(client, failure == null);
    }, thread);
  }

  private void write(int client, AbdNode node, String register) {
    String value = client + "-" + ++written;
    long invoked = System.nanoTime();
    node.write(register, value.getBytes(StandardCharsets.UTF_8))
        .whenCompleteAsync((nothing, failure) -> {
          if (failure == null) {
            statistics.written(invoked);
          } else {
            statistics.indeterminate();
          }
          statistics.record(Operation.write(client, register, value, invoked,
              failure == null ? System.nanoTime() : Operation.NEVER));
          answered(client, failure == null);
        }, thread);
  }

  private void answered(int client, boolean well) {
    waiting--;
    checkDrained();
    after(well ? PACE_MILLIS : PAUSE_MILLIS, client);
  }

  private void after(long millis, int client) {
    if (!ending) {
      thread.schedule(() -> next(client), millis, TimeUnit.MILLISECONDS);
    }
  }

  private void checkDrained() {
    if (ending && waiting == 0) {
      drained.complete(null);
    }
  }

  private static Optional<String> text(Optional<byte[]> value) {
    return value.map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }
}
