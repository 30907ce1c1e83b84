package io.synod.replication.verify;

import io.synod.api.effect.PluginRecords;
import io.synod.api.effect.Snapshots;
import io.synod.api.format.Feature;
import io.synod.api.message.ReplicationMessage.ResultsMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Divergence;
import io.synod.api.plugin.NodeContext;
import io.synod.replication.apply.Applier;
import io.synod.replication.apply.ResultHashes;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds out whether the state machine behaves alike at all replicas: by its results all the time,
 * and by its state now and then. Loop thread only.
 */
public final class DivergenceChecks {
  /** The name under which a store keeps the verdict. Earlier releases take it for a plugin. */
  public static final String RECORDS = "synod.verify";

  /** Some seconds of results under full load, until a peer has asked for them. */
  private static final long RESULT_BYTES = 2L << 20;
  private static final int PART_OF_LOG_MEMORY = 16;

  private final Applier applier;
  private final OwnHashes own;
  private final StateVerifier verifier;
  private final ComparisonSchedule schedule;
  private final StateVerdict verdict;
  private final Optional<ResultComparison> results;

  /** Before the first value is applied. {@code records} keep the verdict. */
  public DivergenceChecks(NodeContext context, Applier applier, LeaderForwarder forwarder,
      Supplier<Collection<NodeId>> members, Snapshots snapshots, PluginRecords records) {
    this.applier = applier;
    this.own = new OwnHashes(context, applier, snapshots);
    this.verdict = new StateVerdict(context, records);
    this.verifier = new StateVerifier(context, applier, forwarder, members, own, verdict::add);
    this.schedule = new ComparisonSchedule(context, applier, verifier, own, snapshots, members);
    if (context.settings().get(ReplicationSettings.VERIFY_RESULTS)) {
      ResultHashes hashes = new ResultHashes(
          () -> Math.min(RESULT_BYTES, snapshots.logMemory() / PART_OF_LOG_MEMORY));
      applier.hashResultsIn(hashes);
      this.results = Optional.of(new ResultComparison(context, hashes, members, schedule));
    } else {
      this.results = Optional.empty();
    }
  }

  /** This node's log is applied. Its entries caused no hashes, because nobody waits for them. */
  public void start() {
    applier.onVerify(request -> {
      schedule.begun();
      verifier.onEntry(request);
    });
    results.ifPresent(ResultComparison::start);
    schedule.start();
    verdict.start();
    checkRepair();
  }

  /** The snapshot of a peer has replaced the state. */
  public void installed(InstanceId snapshot) {
    verdict.replaced(snapshot);
    checkRepair();
  }

  private void checkRepair() {
    if (verdict.warning().isPresent() && own.areOffered()) {
      schedule.mayBeRepaired();
    } else if (!verdict.isOutvoted()) {
      verdict.forgetDifference(); // no comparison would end it
    }
  }

  /** Called every second. */
  public void check() {
    if (Feature.RESULT_COMPARISON.isIn(applier.logFormat())
        && !applier.lastCommand().equals(InstanceId.NONE)) {
      results.ifPresent(comparison -> comparison.report(!schedule.isInHost()));
    }
    schedule.check();
  }

  /** Only commands then cause checks, because the restart of a host wakes all its groups. */
  public void runsInHost(ComparisonBudget budget) {
    schedule.runsInHost(budget);
  }

  /** The group is about to quiesce. This may begin a comparison, for which it must stay awake. */
  public void beforeRest() {
    schedule.beforeRest();
  }

  public void onMessage(NodeId from, ResultsMessage message) {
    results.ifPresent(comparison -> comparison.onMessage(from, message));
  }

  /** Compares the states on request. */
  public StateVerifier verifier() {
    return verifier;
  }

  public Optional<String> warningOfResults() {
    return results.flatMap(ResultComparison::warning);
  }

  public Optional<String> warningOfStates() {
    return verdict.warning();
  }

  public Divergence divergence() {
    if (warningOfStates().isPresent()) {
      return verdict.isOutvoted() ? Divergence.OWN_STATE : Divergence.STATES;
    }
    return warningOfResults().isPresent() ? Divergence.RESULTS : Divergence.NONE;
  }

  /** False if this replica's snapshot of that instance may differ from the state of a majority. */
  public boolean isSound(InstanceId snapshot) {
    return verdict.isSound(snapshot);
  }
}
