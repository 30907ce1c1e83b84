package io.synod.testkit.oracle.era;

import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.PossibleConfigurations;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * An auxiliary process never fetches, stores or applies the log or the state (Cheap Paxos), nor
 * does a new node that may become one. One that was a main acceptor keeps what it had. It may catch
 * up when an operator has asked to give it another role.
 */
public final class AuxiliaryStaysSmall extends Oracle {
  /** An invitation lasts for seconds, also with a slow clock and a long pause. */
  private static final long INVITED_NANOS = Duration.ofSeconds(20).toNanos();

  private final PossibleConfigurations eras;
  private final LongSupplier now;
  private final Map<NodeId, Long> invitedUntil = new TreeMap<>();

  /** Reports to {@code reporter} what {@code eras} show; {@code now} is in nanoseconds. */
  public AuxiliaryStaysSmall(
      ViolationReporter reporter, PossibleConfigurations eras, LongSupplier now) {
    super(reporter);
    this.eras = eras;
    this.now = now;
  }

  /** This message may be from a time when the node had or was about to get the log. */
  @Override
  public void received(NodeRun to, NodeId from, Message message) {
    if (message instanceof BroadcastMessage.Decided) {
      invitedUntil.put(to.node(), now.getAsLong() + INVITED_NANOS);
    }
  }

  @Override
  public void queued(NodeRun from, NodeId to, Message message) {
    boolean fetches = message instanceof BroadcastMessage.FetchDecisions
        || message instanceof BroadcastMessage.FetchSnapshotChunk;
    if (fetches && isAuxiliary(from.node())) {
      report(from, "sends " + message + " to " + to);
    }
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.Learned learned && isAuxiliary(run.node())) {
      report(run, "stores decisions from instance " + learned.first());
    }
  }

  @Override
  public void installed(NodeRun run, InstanceId last) {
    if (isAuxiliary(run.node())) {
      report(run, "installs a snapshot up to instance " + last);
    }
  }

  /** After a restart, a former main acceptor delivers its own log again. */
  @Override
  public void delivered(NodeRun run, InstanceId instance, Value value) {
    if (instance.equals(InstanceId.FIRST) && neverLearns(run.node())) {
      report(run, "delivers the log");
    }
  }

  private boolean isAuxiliary(NodeId node) {
    Era known = eras.recordedBy(node);
    return eras.of(known).isAuxiliary(node) ? !isInvited(node, known) : neverLearns(node);
  }

  /** So far only the role of an auxiliary was meant for it, if any. */
  private boolean neverLearns(NodeId node) {
    return !eras.of(Era.ZERO).learners().contains(node) && !isInvited(node, Era.ZERO);
  }

  private boolean isInvited(NodeId node, Era since) {
    return eras.requests().stream().anyMatch(request -> request.expected().compareTo(since) >= 0
        && request.wanted().learners().contains(node)) || eras.wasCandidate(node);
  }

  private void report(NodeRun run, String what) {
    if (!neverLearns(run.node()) && now.getAsLong() < invitedUntil.getOrDefault(run.node(), 0L)) {
      exempted(Exemption.AUXILIARY_INVITED_LATE);
    } else {
      violated(run.node() + " is an auxiliary or new, and no operator has asked for another role",
          run + " " + what);
    }
  }
}
