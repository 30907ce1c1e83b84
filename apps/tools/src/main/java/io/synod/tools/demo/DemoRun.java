package io.synod.tools.demo;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.node.NodeStatus;
import io.synod.server.cli.Progress;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.MasterGroup;
import io.synod.tools.cluster.NodeStarter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the phases of the demo. For one thread; blocks. */
final class DemoRun {
  private static final long MAX_DOWN_MILLIS = 2_000;
  /** On a busy machine there may be no leader for some time, and changes are refused then. */
  private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final Duration READMITTED = Duration.ofSeconds(20);

  private final DemoPlan plan;
  private final NodeStarter starter;
  private final Consumer<String> say;
  private final Progress progress;
  private LocalCluster cluster;
  private ServedCluster served;

  DemoRun(DemoPlan plan, NodeStarter starter, Consumer<String> say, Progress progress) {
    this.plan = plan;
    this.starter = starter;
    this.say = say;
    this.progress = progress;
  }

  DemoReport run() throws InterruptedException {
    if (!plan.asksMaster()) {
      return run(plan.keys());
    }
    try (MasterGroup master = MasterGroup.start(plan.directory().resolve("master"), starter)) {
      say.accept("a master group of three nodes keeps the configurations, at " + master.servers());
      Map<String, String> keys = plan.keys();
      keys.put("synod.master.servers", master.servers());
      return run(keys);
    }
  }

  private DemoReport run(Map<String, String> keys) throws InterruptedException {
    try (LocalCluster opened = new LocalCluster(DemoPlan.CLUSTER, plan.nodes(), 1,
        plan.directory(), keys,
        () -> new LedgerMachine(DemoLoad.COUNTERS, plan.clients()), starter)) {
      cluster = opened;
      cluster.start();
      int leader = cluster.awaitLeader();
      say.accept(plan.nodesThat("run") + " over " + plan.clientTransport() + ", "
          + (plan.durable() ? "files in " + plan.directory() : "nothing on disk") + "; "
          + LocalCluster.id(leader) + " leads");
      try (ServedCluster clients = new ServedCluster(plan, cluster, say, progress)) {
        served = clients;
        return serve();
      }
    }
  }

  private DemoReport serve() throws InterruptedException {
    long total = TimeUnit.SECONDS.toMillis(plan.seconds());
    long down = Math.min(MAX_DOWN_MILLIS, total / 6);
    served.begin();
    served.pass("serving", total / 3);
    int killed = served.killLeader();
    served.pass("without " + LocalCluster.id(killed), down);
    cluster.start(killed);
    say.accept(LocalCluster.id(killed) + (plan.durable() ? " was restarted from its files"
        : " was restarted without files: it gets the state from its peers"));
    long rest = total - total / 3 - down;
    long restarted = System.nanoTime();
    served.pass("serving", rest / 2);
    Replacement replacement = replace(killed, restarted);
    long used = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - restarted);
    served.pass("serving", Math.max(rest / 4, rest - used));
    CheckedRun checked = served.end(members(replacement));
    Optional<String> learner = cluster.status(killed).filter(status -> !status.voting())
        .map(status -> status.node().name());
    return new DemoReport(checked, learner, replacement);
  }

  /**
   * Replaces the leader by a node that starts empty. If a restarted node has lost its memory,
   * replaces that node instead.
   */
  private Replacement replace(int killed, long calmSince) throws InterruptedException {
    int old = plan.durable() || votesAgain(killed) ? replaceable() : killed;
    int fresh = plan.nodes();
    cluster.start(fresh);
    say.accept(LocalCluster.id(fresh) + " starts empty and will replace "
        + LocalCluster.id(old) + (old == killed || plan.hasFixedLeader() ? "" : ", which leads"));
    Change wanted = replacing(old, fresh);
    long asked = System.nanoTime();
    ChangeOutcome outcome = change(old, wanted);
    while (outcome instanceof ChangeOutcome.Refused
        && System.nanoTime() - asked < REFUSED_NANOS) {
      say.accept("not replaced yet: " + outcome + "; trying again");
      Wait.pause(ServedCluster.TICK_MILLIS);
      outcome = change(old, wanted);
    }
    Replacement replacement = new Replacement(LocalCluster.id(old), LocalCluster.id(fresh),
        outcome, calmSince, asked, System.nanoTime());
    say.accept(replacement.meaning());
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
    say.accept("the quorums do not name " + LocalCluster.id(fresh) + ", so they become majorities");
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
      Wait.pause(ServedCluster.TICK_MILLIS);
      progress.show("replacing a member: " + doing.get());
    }
    return change.join();
  }

  /**
   * If nodes without their memory get their vote back automatically, waits until this one votes.
   */
  private boolean votesAgain(int recovered) throws InterruptedException {
    String id = LocalCluster.id(recovered);
    return plan.readmits() && Wait.until(READMITTED, ServedCluster.TICK_MILLIS, () -> {
      boolean votes = cluster.status(recovered).filter(NodeStatus::voting).isPresent();
      if (votes) {
        say.accept(id + " votes again, with a new store");
      } else {
        progress.show(id + " catches up before it votes again");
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
