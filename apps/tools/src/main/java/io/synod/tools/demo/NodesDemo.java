package io.synod.tools.demo;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.node.NodeStatus;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.scenario.Run;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Kills and restarts the leader, and then replaces a member. For one thread; blocks. */
final class NodesDemo {
  private static final long MAX_DOWN_MILLIS = 2_000;
  /** On a busy machine there may be no leader for some time, and changes are refused then. */
  private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final Duration READMITTED = Duration.ofSeconds(20);

  private final Run run;
  private final DemoPlan plan;
  private final LocalCluster cluster;

  /** Starts the cluster. */
  NodesDemo(Run run, DemoPlan plan, NodeStarter starter) throws InterruptedException {
    this.run = run;
    this.plan = plan;
    this.cluster =
        plan.nodesIn(run).wiring(Wiring.direct(plan.nodes() + 1)).starter(starter).start();
  }

  DemoReport play() throws InterruptedException {
    cluster.masterServers().ifPresent(servers ->
        run.say("a master group of three nodes keeps the configurations, at " + servers));
    run.say(plan.nodesThat("run") + " over " + plan.clientTransport() + ", "
        + (plan.durable() ? "files in " + plan.directory() : "nothing on disk") + "; "
        + LocalCluster.id(cluster.awaitLeader()) + " leads");
    CounterLoad load = new CounterLoad(run, plan, cluster.addresses());
    long total = TimeUnit.SECONDS.toMillis(plan.seconds());
    long down = Math.min(MAX_DOWN_MILLIS, total / 6);
    load.begin();
    load.pass("serving", total / 3);
    int killed = load.killLeader(cluster);
    load.pass("without " + LocalCluster.id(killed), down);
    cluster.start(killed);
    run.say(LocalCluster.id(killed) + (plan.durable() ? " was restarted from its files"
        : " was restarted without files: it gets the state from its peers"));
    long rest = total - total / 3 - down;
    long restarted = System.nanoTime();
    load.pass("serving", rest / 2);
    Replacement replacement = replace(killed, restarted);
    load.pass("serving", Math.max(rest / 4, rest - Run.millisSince(restarted)));
    DemoReport report = load.check(cluster, members(replacement));
    replacement.addTo(report);
    cluster.status(killed).filter(status -> !status.voting()).ifPresent(status ->
        report.remark(status.node().name() + " restarted without its memory: it has the state"
            + " again, but votes only after a change of members names its new store."));
    return report;
  }

  /**
   * Replaces the leader by a node that starts empty. If a restarted node has lost its memory,
   * replaces that node instead.
   */
  private Replacement replace(int killed, long calmSince) throws InterruptedException {
    int old = plan.durable() || votesAgain(killed) ? replaceable() : killed;
    int fresh = plan.nodes();
    cluster.start(fresh);
    run.say(LocalCluster.id(fresh) + " starts empty and will replace "
        + LocalCluster.id(old) + (old == killed || plan.hasFixedLeader() ? "" : ", which leads"));
    Change wanted = replacing(old, fresh);
    long asked = System.nanoTime();
    ChangeOutcome outcome = change(old, wanted);
    while (outcome instanceof ChangeOutcome.Refused
        && System.nanoTime() - asked < REFUSED_NANOS) {
      run.say("not replaced yet: " + outcome + "; trying again");
      Wait.pause(DemoLoad.TICK_MILLIS);
      outcome = change(old, wanted);
    }
    Replacement replacement = new Replacement(LocalCluster.id(old), LocalCluster.id(fresh),
        outcome, calmSince, asked, System.nanoTime());
    run.say(replacement.meaning());
    if (replacement.active()) {
      cluster.stop(old);
    }
    return replacement;
  }

  /** The leader, unless no other node may lead. */
  private int replaceable() throws InterruptedException {
    int leader = cluster.awaitLeader();
    return plan.hasFixedLeader() ? another(leader) : leader;
  }

  /** Quorums that name their acceptors do not fit the new members. */
  private Change replacing(int old, int fresh) {
    if (!plan.namesAcceptors()) {
      return new Change.Replace(cluster.seat(old).id(), cluster.seat(fresh));
    }
    run.say("the quorums do not name " + LocalCluster.id(fresh) + ", so they become majorities");
    return new Change.SetWithQuorum(Stream.concat(cluster.passive().stream(),
        IntStream.rangeClosed(0, fresh).filter(i -> i != old).mapToObj(cluster::seat)).toList(),
        "majority");
  }

  private ChangeOutcome change(int old, Change wanted) throws InterruptedException {
    AtomicReference<String> doing = new AtomicReference<>("requested");
    CompletableFuture<ChangeOutcome> change = cluster.node(another(old)).membership()
        .change(wanted, doing::set)
        .toCompletableFuture();
    while (!change.isDone()) {
      Wait.pause(DemoLoad.TICK_MILLIS);
      run.show("replacing a member: " + doing.get());
    }
    return change.join();
  }

  /**
   * If nodes without their memory get their vote back automatically, waits until this one votes.
   */
  private boolean votesAgain(int recovered) throws InterruptedException {
    String id = LocalCluster.id(recovered);
    return plan.readmits() && Wait.until(READMITTED, DemoLoad.TICK_MILLIS, () -> {
      boolean votes = cluster.status(recovered).filter(NodeStatus::voting).isPresent();
      if (votes) {
        run.say(id + " votes again, with a new store");
      } else {
        run.show(id + " catches up before it votes again");
      }
      return votes;
    });
  }

  /** Any node accepts a change. Chooses one that stays and keeps the state, if there is one. */
  private int another(int old) {
    return IntStream.range(0, plan.nodes())
        .filter(i -> i != old && !cluster.isAuxiliary(i)).findFirst().orElse(old);
  }

  private List<Integer> members(Replacement replacement) {
    return IntStream.rangeClosed(0, plan.nodes()).filter(i -> !cluster.isAuxiliary(i))
        .filter(i -> !LocalCluster.id(i).equals(
            replacement.active() ? replacement.old() : replacement.fresh()))
        .boxed().toList();
  }
}
