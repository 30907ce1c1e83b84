package io.synod.tools.torture;

import io.synod.testkit.cluster.Wait;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturePlan;
import io.synod.tools.torture.cluster.Usage;
import io.synod.tools.torture.fault.Fault;
import io.synod.tools.torture.fault.Fault.Loses;
import io.synod.tools.torture.fault.Fault.Need;
import io.synod.tools.torture.fault.Health;
import io.synod.tools.torture.fault.Operator;
import io.synod.tools.torture.fault.Repair;
import io.synod.tools.torture.fault.Scene;
import io.synod.tools.torture.report.HeapGrowth;
import io.synod.tools.torture.report.Timeline;
import io.synod.tools.workload.LoadMeter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * Injects one fault after the other, each kind once before any kind comes again. After each fault
 * the service must become healthy.
 */
final class FaultRunner {
  private static final int MAX_STARTS = 3;
  private static final long PAUSE_MILLIS = 500;
  /** To be healthy, the service may also have to repair a node, which needs longer. */
  private static final int INTERRUPTION_SECONDS = 20;
  /** Some variants let a node without disk vote again by themselves. */
  private static final Duration REJOIN = Duration.ofSeconds(15);
  private static final String STOPS_AGAIN = "nodes stop again and again";

  private final TorturePlan plan;
  private final Scene scene;
  private final Timeline timeline;
  private final LoadMeter meter;
  private final Health health;
  private final Operator changes;
  private final Random random;
  private final HeapGrowth heap = new HeapGrowth();
  /** What the first server used when the service was healthy after its start. */
  private Optional<Usage> usage = Optional.empty();

  FaultRunner(TorturePlan plan, Scene scene, Timeline timeline, LoadMeter meter) {
    this.plan = plan;
    this.scene = scene;
    this.timeline = timeline;
    this.meter = meter;
    this.health = new Health(scene.cluster, scene.workload, timeline);
    this.changes = Operator.of(scene.cluster, timeline, plan);
    this.random = new Random(plan.seed());
  }

  /** Whether the service becomes healthy in time after this start; otherwise adds a finding. */
  boolean isHealthyAfter(String start) throws InterruptedException {
    Optional<String> problem = health.await(plan.timeLimit().time(), this::allRun);
    problem.ifPresent(text -> unhealthy(start, text));
    usage = scene.cluster.usage(0);
    return problem.isEmpty();
  }

  /** A service that runs may be only slow. If it never recovers, the final reads show that. */
  private void unhealthy(String cause, String problem) {
    String text = "the service was not healthy in time after " + cause + ": " + problem;
    if (allRun() && !problem.equals(STOPS_AGAIN)) {
      timeline.slow(text);
    } else {
      timeline.finding(text);
    }
  }

  /** Injects one of these faults. The service need not recover. */
  void exceed(List<Fault> faults) throws IOException, InterruptedException {
    Fault fault = faults.get(random.nextInt(faults.size()));
    double begin = timeline.now();
    scene.hold();
    timeline.say(fault.name() + ": more than the variant survives");
    fault.action().run(scene);
    scene.hold();
    timeline.fault(new Timeline.FaultPeriod(
        fault.name(), scene.details(), begin, timeline.now(), timeline.now()));
  }

  /**
   * Returns when the time of the plan is over and each node is upgraded, or when the service does
   * not recover. A plan without a time has each fault once.
   */
  void run(List<Fault> faults) throws IOException, InterruptedException {
    int least = plan.time().isZero() ? faults.size() : 1;
    int injected = 0;
    List<Fault> next = new ArrayList<>();
    double start = timeline.now();
    boolean healthy = true;
    while (healthy && !faults.isEmpty() && (injected < least
        || timeline.now() - start < plan.time().toSeconds() || nextUpgrade().isPresent())) {
      if (next.isEmpty()) {
        next.addAll(faults);
        Collections.shuffle(next, random);
      }
      healthy = inject(next.remove(next.size() - 1));
      injected++;
      if (healthy && nextUpgrade().isPresent()) {
        healthy = isHealthyAfter(upgrade(nextUpgrade().get()));
      }
    }
  }

  /** Returns the name of this step. */
  private String upgrade(int node) throws IOException, InterruptedException {
    String step = "upgrade of " + TortureCluster.id(node);
    timeline.say(step);
    scene.cluster.upgrade(node);
    scene.awaitStart(node);
    return step;
  }

  /**
   * Servers that are not members come first: when all members are upgraded, the log may get a level
   * that the earlier release cannot read.
   */
  private Optional<Integer> nextUpgrade() {
    return scene.all().stream().filter(scene.cluster::hasEarlierRelease)
        .min(Comparator.comparing(node -> scene.members().contains(node)));
  }

  private boolean inject(Fault fault) throws IOException, InterruptedException {
    double begin = timeline.now();
    timeline.say(fault.name());
    CompletableFuture<Void> change = random.nextBoolean() && fault.withChanges()
        ? changes.begin() : CompletableFuture.completedFuture(null);
    fault.action().run(scene);
    double end = timeline.now();
    meter.faultEnds();
    change.join();
    Optional<String> problem = recover(fault);
    compareInterruption(fault.name());
    double healthy = timeline.now();
    timeline.fault(
        new Timeline.FaultPeriod(fault.name(), scene.details(), begin, end, healthy));
    problem.ifPresent(text -> unhealthy(fault.name(), text));
    compareUsage();
    return problem.isEmpty();
  }

  private void compareInterruption(String fault) {
    Duration interruption = meter.interruption();
    if (interruption.compareTo(plan.timeLimit().scaled(INTERRUPTION_SECONDS)) > 0) {
      timeline.slow("after " + fault + ", clients could change nothing for "
          + interruption.toSeconds() + " s");
    }
  }

  /** After much load, a node needs a moment to delete its old files. */
  private void compareUsage() throws InterruptedException {
    Wait.until(plan.timeLimit().time(), PAUSE_MILLIS, this::growth, Optional::isEmpty)
        .ifPresent(timeline::finding);
    for (int node : scene.all()) {
      heap.check(node, scene.cluster.process(node).pid())
          .ifPresent(text -> timeline.finding(TortureCluster.id(node) + " has " + text));
    }
  }

  private Optional<String> growth() {
    return scene.all().stream().flatMap(node -> scene.cluster.usage(node)
        .flatMap(now -> now.growth(usage.orElse(now)))
        .map(text -> TortureCluster.id(node) + " has " + text).stream()).findFirst();
  }

  private Optional<String> recover(Fault fault) throws IOException, InterruptedException {
    // A member that joined later starts with an empty directory, but has no vote.
    boolean mayLoseVote = fault.need() == Need.FILES
        || plan.subject().forgets() && fault.loses() == Loses.ONE_NODE;
    if (mayLoseVote && health.await(REJOIN, this::allRun).isPresent()) {
      new Repair(scene).letAllVote();
    }
    for (int i = 0; i < MAX_STARTS; i++) {
      Optional<String> problem = health.await(plan.timeLimit().time(), this::allRun);
      if (allRun()) {
        return problem;
      }
      for (int node : scene.all()) {
        if (!scene.cluster.isAlive(node)) {
          startAgain(fault, node);
        }
      }
    }
    return Optional.of(STOPS_AGAIN);
  }

  private boolean allRun() {
    return scene.all().stream().allMatch(scene.cluster::isAlive);
  }

  /** The cluster may raise its level once a change removes the last member of the old release. */
  private boolean wasRemovedBeforeItsUpgrade(int node) {
    return scene.cluster.hasEarlierRelease(node)
        && scene.members().stream().noneMatch(scene.cluster::hasEarlierRelease)
        && scene.cluster.lastWords(node).contains("the log has format");
  }

  /** Only a fault of its disk may end a member. */
  private void startAgain(Fault fault, int node) throws IOException, InterruptedException {
    String end = TortureCluster.id(node) + " has stopped: " + scene.cluster.lastWords(node);
    if (wasRemovedBeforeItsUpgrade(node)) {
      scene.say(end);
      upgrade(node);
      return;
    }
    if (fault.need() == Need.FILES) {
      scene.say(end);
      new Repair(scene).replaceStore(node);
      return;
    }
    if (fault.harmsDisk()) {
      scene.say(end);
    } else {
      timeline.finding("after " + fault.name() + ", " + end);
    }
    scene.start(List.of(node));
  }
}
