package io.synod.testkit.oracle.history;

import io.synod.api.broadcast.Batch;
import io.synod.api.membership.MemberGoal;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.RequestReconfiguration;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import io.synod.reconfig.master.MasterState;
import io.synod.reconfig.rules.Suspension;
import io.synod.replication.log.LogEntry;
import io.synod.replication.log.NumberedGoal;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The configurations on which the cluster depends, or may depend without a further request: those
 * that are proposed, decided or active, and earlier ones that a node would still read. This is
 * ghost state; it reports no violations.
 */
public final class PossibleConfigurations implements Observer {
  private final TreeMap<Era, Configuration> decided = new TreeMap<>();
  private final Set<Configuration> proposed = new LinkedHashSet<>();
  private final Set<RequestReconfiguration> requests = new LinkedHashSet<>();
  /** The active era on the disk of each node. */
  private final Map<NodeId, Era> recorded = new TreeMap<>();
  private final Set<NodeId> unconfirmed = new TreeSet<>();
  private final List<Consumer<Era>> listeners = new ArrayList<>();
  private Optional<Era> completeAtMaster = Optional.empty();
  private final Set<NodeId> candidates = new TreeSet<>();
  private NumberedGoal goal = NumberedGoal.UNSET;

  /** The last era that a goal may have caused; a leader may finish a step after its end. */
  private Era lastOfGoal = Era.ZERO;
  private Era active = Era.ZERO;

  /** Begins with era 0. */
  public PossibleConfigurations(Configuration initial) {
    decided.put(Era.ZERO, initial);
    initial.members().stream().filter(Member::isProcess).map(Member::id).forEach(unconfirmed::add);
  }

  /** Tells {@code listener} each later era, in order, when it is decided. */
  public void onDecided(Consumer<Era> listener) {
    listeners.add(listener);
  }

  /** The configuration of a decided era. */
  public Configuration of(Era era) {
    return decided.get(era);
  }

  /** The active era that this node has on its disk. */
  public Era recordedBy(NodeId node) {
    return recorded.getOrDefault(node, Era.ZERO);
  }

  /** What operators have asked for. */
  public Set<RequestReconfiguration> requests() {
    return requests;
  }

  /** Whether an operator has asked for this configuration as that era. */
  public boolean isRequested(Era era, Configuration configuration) {
    return requests.stream().anyMatch(request -> request.expected().next().equals(era)
        && request.wanted().sameMembers(configuration)) || followsGoal(era, configuration);
  }

  private boolean followsGoal(Era era, Configuration configuration) {
    return (!goal.goal().isNone() || era.compareTo(lastOfGoal) <= 0)
        && !Suspension.lifted(decided.lowerEntry(era).getValue())
            .sameMembers(Suspension.lifted(configuration));
  }

  /** Whether a goal has ever asked that this node keeps the log. */
  public boolean wasCandidate(NodeId node) {
    return candidates.contains(node);
  }

  /** The last goal that an operator has got into the log. */
  public MemberGoal goal() {
    return goal.goal();
  }

  private void readGoal(ByteBuffer entry) {
    if (entry.hasRemaining() && entry.get() == LogEntry.GOAL) {
      NumberedGoal.in(entry).filter(next -> next.number() == goal.number() + 1).ifPresent(next -> {
        goal = next;
        lastOfGoal = decided.lastKey().next();
        next.goal().candidates().stream().filter(seat -> seat.role().learns())
            .forEach(seat -> candidates.add(seat.id()));
      });
    }
  }

  /** The later configurations, decided or proposed, for which an operator has asked. */
  public List<Configuration> requestedAfter(Era era) {
    Era next = decided.lastKey().next();
    return Stream.concat(
        decided.tailMap(era, false).entrySet().stream()
            .filter(each -> isRequested(each.getKey(), each.getValue())).map(Map.Entry::getValue),
        proposed.stream().filter(each -> isRequested(next, each))).toList();
  }

  /** The highest era that the log or the master has decided. */
  public Era lastDecided() {
    return decided.lastKey();
  }

  /** The highest era that a node has recorded as active. */
  public Era activeEra() {
    return active;
  }

  /** The configuration of {@link #activeEra}. */
  public Configuration active() {
    return decided.get(active);
  }

  /** Whether an era is decided and not active. */
  public boolean isPending() {
    return !active.equals(decided.lastKey());
  }

  /** Whether each initial member has met the others, or a later era has named or removed it. */
  public boolean isFounded() {
    return without(Set.of()).stream().flatMap(era -> era.members().stream())
        .filter(member -> member.incarnation().equals(Incarnation.FIRST_STORE))
        .map(Member::id).noneMatch(unconfirmed::contains);
  }

  /** The configurations after the active one: first the decided ones, then the proposed ones. */
  public List<Configuration> coming() {
    List<Configuration> coming = new ArrayList<>(decided.tailMap(active, false).values());
    coming.addAll(proposed);
    return coming;
  }

  /** All configurations that a new leader may need if these nodes fail. */
  public List<Configuration> without(Set<NodeId> failed) {
    Era oldest = active().ids().stream().filter(id -> active().mayLead(id) && !failed.contains(id))
        .map(this::recordedBy).reduce(completeAtMaster.orElse(active), (a, b) -> min(a, b));
    List<Configuration> all =
        new ArrayList<>(decided.subMap(min(oldest, active), true, active, true).values());
    all.addAll(coming());
    return all;
  }

  private static Era min(Era a, Era b) {
    return a.compareTo(b) <= 0 ? a : b;
  }

  /** A node has asked the master to take this state. The request may arrive after its crash. */
  public void masterAsked(MasterState state) {
    Era last = state.eras().latestDecided();
    propose(last, state.eras().configurations().get(last));
  }

  @Override
  public void master(MasterState state) {
    boolean open = Optional.ofNullable(
        state.eras().configurations().get(state.eras().latestDecided()))
        .filter(last -> !last.authority().equals(Optional.of(Authority.LOG))).isPresent();
    completeAtMaster = open ? Optional.of(state.eras().active()) : Optional.empty();
    state.eras().configurations().forEach(this::decide);
  }

  @Override
  public void proposed(NodeRun run, Value value) {
    Reconfigurations.inLog().madeBy(value)
        .ifPresent(made -> propose(made.era(), made.configuration()));
  }

  @Override
  public void delivered(NodeRun run, InstanceId instance, Value value) {
    if (value.kind() == Value.Kind.BATCH && Batch.isWellFormed(value)) {
      Batch.forEach(value, (index, entry) -> readGoal(entry));
    }
    Reconfigurations.inLog().madeBy(value)
        .ifPresent(made -> decide(made.era(), made.configuration()));
  }

  private void propose(Era era, Configuration configuration) {
    if (!decided.containsKey(era)) {
      proposed.add(configuration);
    }
  }

  private void decide(Era era, Configuration configuration) {
    if (era.equals(decided.lastKey().next())) {
      decided.put(era, configuration);
      proposed.clear();
      listeners.forEach(listener -> listener.accept(era));
    }
  }

  @Override
  public void queued(NodeRun from, NodeId to, Message message) {
    if (message instanceof RequestReconfiguration request) {
      requests.add(request);
    }
  }

  @Override
  public void started(NodeRun run) {
    recorded.remove(run.node());
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    forced(run, record);
  }

  @Override
  public void forced(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.Activated activated) {
      record(run.node(), activated.era());
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      record(run.node(), checkpoint.eras().active());
    } else if (record instanceof DurableRecord.StoreConfirmed) {
      unconfirmed.remove(run.node());
    }
  }

  private void record(NodeId node, Era era) {
    if (decided.containsKey(era) && era.compareTo(recordedBy(node)) > 0) {
      recorded.put(node, era);
      active = era.compareTo(active) > 0 ? era : active;
    }
  }
}
