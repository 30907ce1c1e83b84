package io.synod.replication.verify;

import io.synod.api.effect.PluginRecords;
import io.synod.api.effect.Snapshots;
import io.synod.api.format.Feature;
import io.synod.api.message.ReplicationMessage.ResultsMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Divergence;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.fitness.ReplicaComparison;
import io.synod.peers.liveness.FailureDetector;
import io.synod.replication.EnclosingNode;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.apply.ResultHashes;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.machine.Call;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Finds out whether the state machine behaves alike at all replicas: by its results all the time,
 * and by its state now and then. Loop thread only.
 */
public final class DivergenceChecks implements ReplicaComparison {
  /** The name under which a store keeps the verdict. Earlier releases take it for a plugin. */
  public static final String RECORDS = "synod.verify";

  /** Some seconds of results under full load, until a peer has asked for them. */
  private static final long RESULT_BYTES = 2L << 20;
  private static final int PART_OF_LOG_MEMORY = 16;

  private final NodeContext context;
  private final FailureDetector detector;
  private final Supplier<Collection<NodeId>> members;
  private final MachineSide machine;
  private final OwnHashes own;
  private final StateVerifier verifier;
  private final ComparisonSchedule schedule;
  private final StateVerdict verdict;
  private final Optional<ResultComparison> results;
  private final Differences differences;
  private Optional<NewcomerAudit> audit = Optional.empty();
  private boolean isStarted;

  /** The snapshots of the replica, and the records that keep its verdicts. */
  public record Stores(Snapshots snapshots, PluginRecords records) {}

  /**
   * Before the first value is applied.
   *
   * @param ofHost the time that all replicas of a host share; empty for a single node
   */
  public DivergenceChecks(NodeContext context, MachineSide machine, LeaderForwarder forwarder,
      EnclosingNode node, FailureDetector detector, Stores stores,
      Optional<ComparisonBudget> ofHost) {
    this.members = node::replicas;
    Snapshots snapshots = stores.snapshots();
    this.context = context;
    this.detector = detector;
    TextRecords records = new TextRecords(context, stores.records());
    this.differences = new Differences(context, node, detector, this::differing, records);
    this.machine = machine;
    this.own = new OwnHashes(context, machine, snapshots);
    this.verdict = new StateVerdict(context, records, differences::isVoter);
    this.verifier = new StateVerifier(context, machine, forwarder, members, own, verdict::add);
    this.schedule =
        new ComparisonSchedule(context, machine, verifier, own, snapshots, members, ofHost);
    if (context.settings().get(ReplicationSettings.VERIFY_RESULTS)) {
      ResultHashes hashes = new ResultHashes(
          () -> Math.min(RESULT_BYTES, snapshots.logMemory() / PART_OF_LOG_MEMORY));
      machine.hashResultsIn(hashes);
      this.results = Optional.of(new ResultComparison(context, hashes, members, schedule));
    } else {
      this.results = Optional.empty();
    }
  }

  /** This node's log is delivered. Its entries cause no hashes, because nobody waits for them. */
  public void start() {
    verdict.start();
    differences.start();
    machine.calls().append(Call.of("", () -> {
      machine.applier().onVerify(this::onEntry);
      return this;
    }, any -> {
      isStarted = true;
      results.ifPresent(ResultComparison::start);
      schedule.start();
      checkRepair();
    }));
  }

  /** On the machine's thread. */
  private void onEntry(long request) {
    own.begin();
    machine.later(() -> {
      if (StateVerifier.accepts(request)) {
        differences.accept();
      }
      schedule.begun();
      verifier.onEntry(request);
    });
  }

  /** The snapshot of a peer has replaced the state. */
  public void installed(InstanceId snapshot) {
    verdict.replaced(snapshot);
    checkRepair();
  }

  private void checkRepair() {
    if (verdict.warning().isEmpty() && verdict.warningOfOrders().isEmpty()) {
      return;
    }
    own.whenKnown(areOffered -> {
      if (areOffered) {
        schedule.mayBeRepaired();
      } else if (!verdict.isOutvoted()) {
        verdict.forgetDifference(); // no comparison would end it
      }
    });
  }

  /** Called every second. */
  public void check() {
    differences.check();
    if (!isStarted) {
      return;
    }
    if (Feature.RESULT_COMPARISON.isIn(machine.state().format())
        && !machine.state().lastCommand().equals(InstanceId.NONE)) {
      results.ifPresent(comparison -> comparison.report(!schedule.isInHost()));
    }
    schedule.check();
  }

  /** The group is about to quiesce. This may begin a comparison, for which it must stay awake. */
  public void beforeRest() {
    schedule.beforeRest();
  }

  public void onMessage(NodeId from, ResultsMessage message) {
    results.ifPresent(comparison -> comparison.onMessage(from, message));
    audit.ifPresent(running -> running.onMessage(from, message));
  }

  private Set<NodeId> differing() {
    Set<NodeId> all = new TreeSet<>(verdict.unlike());
    results.ifPresent(comparison -> all.addAll(comparison.differing()));
    return all;
  }

  @Override
  public Optional<String> objection(Configuration wanted, List<NodeId> newcomers) {
    return members.get().containsAll(newcomers) // nothing is known about others
        ? differences.objection(wanted, newcomers, new TreeSet<>()) : Optional.empty();
  }

  @Override
  public Round compare(Configuration wanted, List<NodeId> newcomers) {
    NewcomerAudit round = new NewcomerAudit(context, newcomers, differences.audited(),
        results.filter(any -> Feature.RESULT_COMPARISON.isIn(machine.state().format()))
            .map(comparison -> peer -> comparison.audit(peer, detector)),
        Optional.of(verifier).filter(any -> !newcomers.isEmpty() && schedule.isOn()
            && !machine.calls().isHeld()
            && verifier.isPossible() && (own.areOffered() || own.mayBeOffered())));
    audit = Optional.of(round);
    return new Round() {
      @Override
      public boolean isDone() {
        boolean isDone = round.isDone();
        if (isDone && audit.equals(Optional.of(round))) {
          audit = Optional.empty();
          if (!newcomers.isEmpty()) {
            verdict.foundAlike(round.withEqualState());
            differences.audited(round.differing());
          }
        }
        return isDone;
      }

      @Override
      public Optional<String> objection() {
        return differences.objection(wanted, newcomers, round.differing());
      }
    };
  }

  /** Whether a majority had another state than that replica, as far as this one knows. */
  public boolean isOutvoted(NodeId replica) {
    return verdict.isOutvoted(replica);
  }

  /** Compares the states on request. */
  public StateVerifier verifier() {
    return verifier;
  }

  public Optional<String> warningOfResults() {
    return results.flatMap(ResultComparison::warning);
  }

  public Optional<String> warningOfStates() {
    return verdict.warning().or(differences::warning);
  }

  public Optional<String> warningOfOrders() {
    return verdict.warningOfOrders();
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
