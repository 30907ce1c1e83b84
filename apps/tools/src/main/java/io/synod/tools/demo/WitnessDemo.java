package io.synod.tools.demo;

import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Two nodes and a witness: kills the leader and restarts it, and counts the requests to the
 * witness. For one thread; blocks.
 */
final class WitnessDemo {
  static final int NODES = 2;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Run run;
  private final DemoPlan plan;
  private final DemoWitness witness;
  private final LocalCluster cluster;
  private final CounterLoad load;
  private final List<Row> phases = new ArrayList<>();

  /** Starts the witness and the cluster. */
  WitnessDemo(Run run, DemoPlan plan) throws InterruptedException {
    this.run = run;
    this.plan = plan;
    this.witness = DemoWitness.start(run, plan.witness());
    this.cluster = plan.nodesIn(run).keys(witness.keys()).starter(witness.starter())
        .witness(witness.seat()).start();
    this.load = new CounterLoad(run, plan, cluster.addresses());
  }

  DemoReport play() throws InterruptedException {
    run.say("n1 and n2 run, " + LocalCluster.id(cluster.awaitLeader()) + " leads; the witness is "
        + witness.seat().acceptor());
    awaitIdleWitness();
    long part = TimeUnit.SECONDS.toMillis(plan.seconds()) / 3;
    load.begin();
    phase("both nodes run", () -> load.pass("both nodes run", part));
    int killed = load.killLeader(cluster);
    String victim = LocalCluster.id(killed);
    String other = LocalCluster.id(1 - killed);
    long asked = System.nanoTime();
    phase(victim + " is down", () -> {
      awaitRole(killed, Role.LEARNER);
      run.say(other + " continues alone after " + Run.millisSince(asked)
          + " ms; it does not need the witness any more");
      load.pass(victim + " is down", Math.max(0, part - Run.millisSince(asked)));
    });
    long restarted = System.nanoTime();
    cluster.start(killed);
    phase(victim + " comes back", () -> {
      awaitRole(killed, Role.ACCEPTOR);
      run.say(victim + " was restarted from its files, and votes again after "
          + Run.millisSince(restarted) + " ms");
    });
    long back = System.nanoTime();
    phase("both nodes run again", () -> load.pass("both nodes run", part));
    DemoReport report = load.check(cluster, List.of(0, 1));
    report.require(load.failoverMillis() != null);
    report.checks.put("reconfigurationMillis", null); // this demo replaces no member
    report.worstStall(report.observed.worstStallMillis(asked, back),
        "from the kill until that node votes again");
    report.phases(phases);
    return report;
  }

  /** A part of the demo. */
  private interface Part {
    void run() throws InterruptedException;
  }

  private void phase(String name, Part part) throws InterruptedException {
    long commands = load.increments();
    long requests = witness.requests().getAsLong();
    part.run();
    phases.add(new Row().put("name", "", name)
        .put("commands", "increments", load.increments() - commands)
        .put("requests", "requests to the witness", witness.requests().getAsLong() - requests));
  }

  /** The first leader may need the witness until the other node votes. */
  private void awaitIdleWitness() throws InterruptedException {
    long before = witness.requests().getAsLong();
    long since = System.nanoTime();
    while (System.nanoTime() - since < QUIET_NANOS) {
      Wait.pause(DemoLoad.TICK_MILLIS);
      long now = witness.requests().getAsLong();
      since = now == before ? since : System.nanoTime();
      before = now;
    }
    run.say(before + " requests to the witness for the start");
  }

  /** Waits until the configuration gives the killed node that role. */
  private void awaitRole(int killed, Role role) throws InterruptedException {
    NodeId id = NodeId.of(LocalCluster.id(killed));
    if (!Wait.until(TIMEOUT, DemoLoad.TICK_MILLIS, () -> cluster.status(1 - killed)
        .flatMap(status -> status.configuration().member(id))
        .filter(member -> member.role() == role).isPresent())) {
      throw CommandFailedException.failed(
          id + " is no " + role + " after " + TIMEOUT.toSeconds() + " s");
    }
  }
}
