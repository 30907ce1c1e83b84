package io.synod.testkit.oracle.machine;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ReplicaState;
import io.synod.testkit.oracle.ViolationReporter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Deadlines take effect in time. Not too early: between two entries, the log's time advances by at
 * most 1 % more than real time, in addition to the drift of clocks within their bound. The same
 * holds for every time to live. Time that was lost because a clock exceeded its bound may be added
 * when clocks are compared after a restart. And not too late: an idle log gets an entry when a
 * deadline has passed, and for no other reason ({@code DeadlinesPrompt}).
 */
public final class DeadlinesKept extends Oracle {
  private static final String PROMPT = "DeadlinesPrompt";
  private static final double NANOS = 1e6;
  private static final double FASTER = 1.01;
  /**
   * In milliseconds. The clock offset that a node stores is not exact, and after several changes of
   * leaders, one of them may continue from an older entry than another one.
   */
  private static final double TOLERANCE = 500;
  /**
   * In milliseconds. A leader that was cut off from all others may have let time advance 10 % more
   * slowly.
   */
  private static final double ALONE = 1_000;

  /**
   * Within this time, all replicas have learned of a decision and of those that they had missed.
   */
  private static final long TOLD_WITHIN = Duration.ofSeconds(1).toNanos();

  private final LongSupplier now;
  private final boolean mayLeadAlone;
  private final Map<Value, Long> proposed = new HashMap<>();
  private final TreeSet<Long> deadlines = new TreeSet<>();
  private double fastest;
  private boolean boundBroken;
  private boolean restarted;
  /**
   * The smallest value so far of log time minus {@code fastest} times real time. A later entry with
   * a larger value shows that log time was too fast.
   */
  private double least = Double.MAX_VALUE;
  private String leastAt = "";
  private long logMillis;
  private boolean idle;
  private InstanceId last = InstanceId.NONE;
  private long lastAt;

  /**
   * Reports to {@code reporter}.
   *
   * @param now real time in nanoseconds
   * @param driftPercent the largest error of monotonic clocks
   * @param mayLeadAlone whether a node may lead without asking others
   */
  public DeadlinesKept(
      ViolationReporter reporter, LongSupplier now, int driftPercent, boolean mayLeadAlone) {
    super(reporter);
    this.now = now;
    this.fastest = FASTER * (1 + driftPercent / 100.0);
    this.mayLeadAlone = mayLeadAlone;
  }

  @Override
  public void clocksBreakBound() {
    least -= (2 * FASTER - fastest) * now.getAsLong() / NANOS; // the limit up to now stays
    fastest = 2 * FASTER;
    boundBroken = true;
  }

  @Override
  public void started(NodeRun run) {
    restarted |= run.number() > 1;
  }

  @Override
  public void idle() {
    idle = true;
  }

  @Override
  public void proposed(NodeRun run, Value value) {
    proposed.put(value, now.getAsLong());
  }

  @Override
  public void deadline(NodeRun run, long atMillis) {
    if (atMillis > logMillis) {
      deadlines.add(atMillis);
    }
  }

  @Override
  public void delivered(NodeRun run, InstanceId instance, Value value) {
    if (!last.before(instance)) {
      return; // another replica has delivered it before
    }
    last = instance;
    lastAt = now.getAsLong();
    Long written = proposed.remove(value);
    if (value.kind() == Value.Kind.BATCH && written != null) {
      written(Batch.timeMillis(value), written / NANOS, instance);
      if (idle && Batch.count(value) == 0 && deadlines.headSet(logMillis, true).isEmpty()) {
        violated(PROMPT, "no deadline was due at log time " + logMillis,
            run + " delivers instance " + instance + ", which contains only the time");
      }
      deadlines.headSet(logMillis, true).clear();
    }
  }

  private void written(long millis, double realMillis, InstanceId instance) {
    if (millis <= logMillis) {
      return; // An old proposal that a later leader has found: time does not advance.
    }
    double early = millis - fastest * now.getAsLong() / NANOS - least;
    if (early > (mayLeadAlone ? ALONE : TOLERANCE)) {
      violated(
          leastAt, "instance " + instance + " has log time " + millis
              + ": deadlines set before have passed " + (long) early + " ms too early");
    } else if (early > TOLERANCE) {
      exempted(Exemption.TIME_OF_LONE_LEADER);
    }
    double above = millis - fastest * realMillis;
    if (above < least && restarted && boundBroken) {
      exempted(Exemption.TIME_BEYOND_DRIFT);
    } else if (above < least) {
      least = above;
      leastAt = "instance " + instance + " was written at " + (long) realMillis
          + " ms with log time " + millis;
    }
    logMillis = millis;
  }

  /** Whether the log's time is still before a deadline. */
  public boolean awaitsDeadline() {
    return !deadlines.isEmpty();
  }

  @Override
  public void ended(List<ReplicaState> replicas) {
    if (!deadlines.isEmpty()) {
      violated(PROMPT, "log time " + deadlines.first() + " was a deadline",
          "the log's time is still " + logMillis + ", seconds after the last command");
    }
    boolean told = now.getAsLong() - lastAt > TOLD_WITHIN;
    for (ReplicaState replica : replicas) {
      if (told && replica.applied().before(last)) {
        violated(
            PROMPT, "instance " + last + " has log time " + logMillis,
            replica.run() + " has applied only instances up to " + replica.applied());
      }
    }
  }
}
