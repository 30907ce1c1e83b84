package io.synod.tools.demo;

import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.Progress;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.LocalCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Two nodes and a witness: kills the leader and restarts it, and counts the requests to the
 * witness. For one thread; blocks.
 */
final class WitnessDemo {
  static final int NODES = 2;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final DemoPlan plan;
  private final Consumer<String> say;
  private final Progress progress;
  private final List<WitnessReport.Phase> phases = new ArrayList<>();
  private DemoWitness witness;
  private LocalCluster cluster;
  private ServedCluster served;

  WitnessDemo(DemoPlan plan, Consumer<String> say, Progress progress) {
    this.plan = plan;
    this.say = say;
    this.progress = progress;
  }

  WitnessReport run() throws InterruptedException {
    try (DemoWitness started = DemoWitness.start(plan.witness(), plan.directory())) {
      witness = started;
      Map<String, String> keys = new LinkedHashMap<>(plan.keys());
      keys.putAll(witness.keys());
      try (LocalCluster opened = new LocalCluster(DemoPlan.CLUSTER, NODES, 0, plan.directory(),
          keys, () -> new LedgerMachine(DemoLoad.COUNTERS, plan.clients()), witness.starter())) {
        cluster = opened;
        cluster.witness(witness.seat());
        cluster.start();
        int leader = cluster.awaitLeader();
        say.accept("n1 and n2 run, " + LocalCluster.id(leader) + " leads; the witness is "
            + witness.seat().acceptor());
        try (ServedCluster clients = new ServedCluster(plan, cluster, say, progress)) {
          served = clients;
          return serve();
        }
      }
    }
  }

  private WitnessReport serve() throws InterruptedException {
    awaitIdleWitness();
    long part = TimeUnit.SECONDS.toMillis(plan.seconds()) / 3;
    served.begin();
    phase("both nodes run", () -> served.pass("both nodes run", part));
    int killed = served.killLeader();
    String victim = LocalCluster.id(killed);
    String other = LocalCluster.id(1 - killed);
    long asked = System.nanoTime();
    phase(victim + " is down", () -> {
      awaitRole(killed, Role.LEARNER);
      say.accept(other + " continues alone after " + since(asked)
          + " ms; it does not need the witness any more");
      served.pass(victim + " is down", Math.max(0, part - since(asked)));
    });
    long restarted = System.nanoTime();
    cluster.start(killed);
    phase(victim + " comes back", () -> {
      awaitRole(killed, Role.ACCEPTOR);
      say.accept(victim + " was restarted from its files, and votes again after "
          + since(restarted) + " ms");
    });
    long back = System.nanoTime();
    phase("both nodes run again", () -> served.pass("both nodes run", part));
    CheckedRun run = served.end(List.of(0, 1));
    return new WitnessReport(run, phases, run.statistics().worstStallMillis(asked, back));
  }

  private static long since(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }

  /** A part of the demo. */
  private interface Part {
    void run() throws InterruptedException;
  }

  private void phase(String name, Part part) throws InterruptedException {
    long commands = served.increments();
    long requests = witness.requests().getAsLong();
    part.run();
    phases.add(new WitnessReport.Phase(name, served.increments() - commands,
        witness.requests().getAsLong() - requests));
  }

  /** The first leader may need the witness until the other node votes. */
  private void awaitIdleWitness() throws InterruptedException {
    long before = witness.requests().getAsLong();
    long since = System.nanoTime();
    while (System.nanoTime() - since < QUIET_NANOS) {
      Wait.pause(ServedCluster.TICK_MILLIS);
      long now = witness.requests().getAsLong();
      since = now == before ? since : System.nanoTime();
      before = now;
    }
    say.accept(before + " requests to the witness for the start");
  }

  /** Waits until the configuration gives the killed node that role. */
  private void awaitRole(int killed, Role role) throws InterruptedException {
    NodeId id = NodeId.of(LocalCluster.id(killed));
    if (!Wait.until(TIMEOUT, ServedCluster.TICK_MILLIS, () -> cluster.status(1 - killed)
        .flatMap(status -> status.configuration().member(id))
        .filter(member -> member.role() == role).isPresent())) {
      throw CommandFailedException.failed(
          id + " is no " + role + " after " + TIMEOUT.toSeconds() + " s");
    }
  }
}
