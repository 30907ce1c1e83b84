package io.synod.tools.torture.fault;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.model.Role;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.report.Timeline;
import io.synod.tools.torture.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Waits until the service works as if no fault had occurred. */
public final class Health {
  private static final long PAUSE_MILLIS = 200;
  private static final long TELL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final TortureCluster cluster;
  private final Workload workload;
  private final Timeline timeline;

  public Health(TortureCluster cluster, Workload workload, Timeline timeline) {
    this.cluster = cluster;
    this.workload = workload;
    this.timeline = timeline;
  }

  /**
   * Empty when the service is healthy; if that takes too long, or if {@code hope} ends, what is
   * still wrong.
   */
  public Optional<String> await(Duration timeLimit, BooleanSupplier hope)
      throws InterruptedException {
    AtomicLong told = new AtomicLong(System.nanoTime());
    return Wait.until(timeLimit, PAUSE_MILLIS, () -> {
      Optional<String> problem = problem();
      if (problem.isPresent() && System.nanoTime() - told.get() > TELL_NANOS) {
        timeline.say("  waiting: " + problem.get());
        told.set(System.nanoTime());
      }
      return problem;
    }, problem -> problem.isEmpty() || !hope.getAsBoolean());
  }

  /** The first thing that is wrong now. */
  private Optional<String> problem() {
    for (int i = 0; i < cluster.size(); i++) {
      if (!cluster.isAlive(i)) {
        return Optional.of(TortureCluster.id(i) + " does not run: " + cluster.lastWords(i));
      }
    }
    if (cluster.shards().isPresent()) {
      return new HostHealth(cluster, cluster.shards().get(), workload).problem();
    }
    JsonNode newest = cluster.newestStatus().orElse(null);
    if (newest == null) {
      return Optional.of("no node answers at its admin port");
    }
    // A node that was removed may know the newest members, but need not know their leader.
    Map<String, String> leaders = new TreeMap<>();
    List<Integer> replicas = TortureCluster.replicas(newest);
    for (int member : TortureCluster.members(newest)) {
      Optional<String> problem = problem(member, replicas.contains(member), leaders);
      if (problem.isPresent()) {
        return problem;
      }
    }
    return leaders.values().stream().distinct().count() == 1 ? Optional.empty()
        : Optional.of("the members name different leaders: " + leaders);
  }

  /** A member without data hears of no leader while nobody needs it, and accepts no commands. */
  private Optional<String> problem(int member, boolean replica, Map<String, String> leaders) {
    String id = TortureCluster.id(member);
    JsonNode status = cluster.get(member, "/status").orElse(null);
    if (status == null) {
      return Optional.of(id + " does not answer at its admin port");
    } else if (!status.path("problem").isNull()) {
      return Optional.of(id + ": " + status.path("problem").asText());
    } else if (!replica) {
      return Optional.empty();
    } else if (status.path("leader").isNull()) {
      return Optional.of(id + " knows no leader");
    }
    // With a learner, cheap-paxos and vertical-paxos do not survive the next fault.
    List<Integer> learners = TortureCluster.members(status, Role.LEARNER::equals);
    if (!learners.isEmpty()) {
      return Optional.of(id + " says that " + TortureCluster.id(learners.get(0)) + " only learns");
    }
    leaders.put(id, status.path("leader").asText());
    return workload.refusal(member).map(reason -> id + " accepts no command: " + reason);
  }
}
