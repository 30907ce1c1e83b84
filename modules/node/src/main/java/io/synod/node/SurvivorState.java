package io.synod.node;

import io.synod.api.event.BroadcastEvent.Delivered;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.reconfig.rules.QuorumTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state that one surviving node has of a cluster that has lost its majority permanently; used
 * by {@code synod members force}. Applies everything that the node knows to be decided, and then
 * all values that it has voted for, as if they had been chosen. So it contains every value that a
 * majority chose with this node's vote; a value that was chosen without it is lost. One thread.
 * Nothing is sent, and nothing is persisted.
 */
public final class SurvivorState {
  private final ProtocolStack layers;
  private final NodeCore core;
  private InstanceId last = InstanceId.NONE;
  private Era era = Era.ZERO;

  /**
   * The result of the replay.
   *
   * @param eras the eras that the survivor knew
   * @param decided the last instance that is known to be decided
   * @param last the last instance of the log, including the votes
   * @param taken the number of values that were only voted for
   * @param skipped the number of instances before {@code last} without a decision or a vote
   */
  public record Found(KnownConfigurations eras, InstanceId decided, InstanceId last, long taken,
      long skipped) {}

  /** Uses the layers of a node that is not running. */
  public SurvivorState(ProtocolStack layers) {
    this.layers = layers;
    this.core = new NodeCore(layers, Surroundings.none());
  }

  /** Before the first record, for a store of a host. */
  public void belongsToGroup() {
    core.replication().replica().goal().belongsToGroup();
  }

  /**
   * Replays one record of the journal, in order. Ignores that a peer has seen a later copy, because
   * the operator has chosen this one.
   */
  public void recover(DurableRecord record) {
    if (!(record instanceof DurableRecord.OldCopy)) {
      core.recover(record);
    }
  }

  /** All records are replayed: applies only the decided values. Instead of {@link #replay}. */
  public Survivors.Store store() {
    core.start(false);
    return new Survivors.Store(
        layers.context().self(), layers.context().incarnation(), core.state().checkpoint());
  }

  /** All records are replayed: applies all values. Called once. */
  public Found replay() {
    return applyAll(store().content().votes());
  }

  /** The same with these votes for undecided instances, in place of its own. */
  public Found replay(List<Vote> votes) {
    core.start(false);
    return applyAll(votes);
  }

  /**
   * Instead of {@link #replay}, for an empty store whose state machine is filled. A snapshot needs
   * an instance, and no replica may find a log that begins before it.
   */
  public Found replayNothing() {
    return replay(List.of(new Vote(InstanceId.FIRST, Ballot.BOTTOM, Value.SKIP)));
  }

  private Found applyAll(List<Vote> votes) {
    InstanceId decided = layers.broadcast().decided();
    InstanceId applied = core.machine().applied();
    Invariant.check(applied.equals(decided), "applied up to %s of %s", applied, decided);
    Map<InstanceId, Value> voted = new TreeMap<>();
    for (Vote vote : votes) {
      voted.put(vote.instance(), vote.value());
    }
    last = decided;
    long skipped = 0;
    for (Map.Entry<InstanceId, Value> vote : voted.entrySet()) {
      while (last.next().before(vote.getKey())) {
        apply(Value.SKIP);
        skipped++;
      }
      apply(vote.getValue());
    }
    KnownConfigurations eras = layers.configurations().eras();
    era = after(eras);
    return new Found(eras, decided, last, voted.size(), skipped);
  }

  private void apply(Value value) {
    last = last.next();
    core.onBroadcastEvent(new Delivered(last, value));
  }

  /** An era above all that may have been decided, including one that only votes contain. */
  private static Era after(KnownConfigurations eras) {
    List<Era> known = new ArrayList<>(eras.configurations().keySet());
    return Era.max(known.get(known.size() - 1), eras.latestDecided().next()).next();
  }

  /** After the replay: whether its state comes from one that differed from that of a majority. */
  public boolean isOutvoted() {
    return !core.replication().checks().isSound(
        layers.snapshots().newest().map(SnapshotInfo::last).orElse(InstanceId.NONE));
  }

  /** The level of the log that has been applied. */
  public int level() {
    return core.replication().level();
  }

  /** The era of the new cluster. */
  public Era era() {
    return era;
  }

  /** A snapshot up to the last instance; it contains {@code alone} as the last configuration. */
  public SnapshotContent snapshot(Configuration alone) {
    return core.state().contentOfNewCluster(eras(alone));
  }

  /** A snapshot up to the last instance, for a backup. */
  public SnapshotContent snapshot() {
    return core.state().content();
  }

  /** The only record in the first store of the new cluster; it belongs to the snapshot. */
  public DurableRecord.Checkpoint checkpoint(Configuration alone) {
    DurableRecord.Checkpoint old = core.state().checkpoint();
    return new DurableRecord.Checkpoint(
        old.epoch(), true, new TreeMap<>(), old.promised(), Optional.empty(),
        last.next(), last.next(), era, eras(alone), old.highestDecidedBallot(), last, List.of());
  }

  private KnownConfigurations eras(Configuration alone) {
    TreeMap<Era, Configuration> only = new TreeMap<>();
    only.put(era, alone);
    return new KnownConfigurations(era, era, only);
  }

  /**
   * The configuration of the new cluster. Parameters of quorums describe the old members, and would
   * keep others from being added. Quorums without parameters, such as {@code cheap} and
   * {@code all}, belong to the variant, and stay if one member is enough for them.
   */
  public Configuration alone(Configuration before, Member only) {
    Configuration alone = before.members(List.of(only));
    return !alone.quorum().contains(":") && QuorumTraits.error(layers.quorums(), alone).isEmpty()
        ? alone : alone.quorum("majority");
  }
}
