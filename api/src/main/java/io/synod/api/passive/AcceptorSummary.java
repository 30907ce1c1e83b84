package io.synod.api.passive;

import io.synod.api.MayGrow;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Vote;
import io.synod.api.storage.DurableRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The merged content of records, for stores in which all processes write to the same place.
 *
 * <p>Later releases may add components.
 *
 * @param merged everything that has an order, including votes and configurations
 * @param phase1c the last 1c stored, without its window
 * @param seenStores the first store that was recorded for each process
 * @param replaces whether the records replace what their process has written before
 * @param nothing whether there were no records
 */
@MayGrow
public record AcceptorSummary(
    MergedBlocks merged, Optional<Phase1c> phase1c, Map<NodeId, Incarnation> seenStores,
    boolean replaces, boolean nothing) {
  /** Copies the stores in the order of their processes. */
  public AcceptorSummary {
    seenStores = Collections.unmodifiableMap(new TreeMap<>(seenStores));
  }

  /** The records that belong to a ballot, and are refused together with it. */
  public static AcceptorSummary spoken(List<DurableRecord> records) {
    return of(records.stream().filter(record -> !isFact(record)).toList());
  }

  /** The records that are true in any ballot. */
  public static AcceptorSummary facts(List<DurableRecord> records) {
    return of(records.stream().filter(AcceptorSummary::isFact).toList());
  }

  private static boolean isFact(DurableRecord record) {
    return record instanceof DurableRecord.PeerStoreSeen
        || record instanceof DurableRecord.Activated
        || record instanceof DurableRecord.DecidedUpTo;
  }

  /** Merges all these records. */
  public static AcceptorSummary of(List<DurableRecord> records) {
    ProcessBlock block = new ProcessBlock();
    Optional<Phase1c> phase1c = Optional.empty();
    Map<NodeId, Incarnation> seenStores = new TreeMap<>();
    boolean replaces = false;
    for (DurableRecord record : records) {
      block.apply(record);
      if (record instanceof DurableRecord.StoredPhase1c stored) {
        phase1c = Optional.of(withoutWindow(stored.phase1c()));
      } else if (record instanceof DurableRecord.PeerStoreSeen first) {
        seenStores.putIfAbsent(first.node(), first.incarnation());
      } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
        phase1c = checkpoint.phase1c();
        checkpoint.seenStores().forEach(seenStores::putIfAbsent);
        replaces = true;
      }
    }
    return new AcceptorSummary(
        block.view(Optional.of(InstanceId.FIRST)), phase1c, seenStores, replaces,
        records.isEmpty());
  }

  private static Phase1c withoutWindow(Phase1c stored) {
    return new Phase1c(
        stored.ballot(), stored.era(), stored.configuration(), stored.firstUndecided(), List.of());
  }

  /** The checkpoint that has this content, except for the stores met. */
  public DurableRecord.Checkpoint checkpoint() {
    return new DurableRecord.Checkpoint(
        0, false, Map.of(), merged.promised(), phase1c, merged.firstVote(), merged.decidedBelow(),
        merged.adopted(),
        new KnownConfigurations(merged.active(), Era.ZERO, merged.configurations()), Ballot.BOTTOM,
        merged.firstVote().plus(-1), merged.votes());
  }

  /** The records from which a process restores this content. */
  public List<DurableRecord> records() {
    List<DurableRecord> records = new ArrayList<>();
    records.add(checkpoint());
    seenStores.forEach((id, store) -> records.add(new DurableRecord.PeerStoreSeen(id, store)));
    return records;
  }

  /**
   * This content after a step of {@code writer}: the maximum of both. A vote never replaces a vote
   * in a higher ballot.
   */
  AcceptorSummary after(AcceptorSummary step, NodeId writer) {
    MergedBlocks all = withVotes(merged, merged.votes().stream()
        .filter(vote -> !step.replaces || !vote.ballot().proposer().equals(writer)).toList())
        .and(step.merged);
    Map<NodeId, Incarnation> known = new TreeMap<>(step.seenStores);
    known.putAll(seenStores);
    Optional<Phase1c> last = step.phase1c
        .filter(stored -> phase1c.filter(mine -> stored.ballot().before(mine.ballot())).isEmpty())
        .or(() -> phase1c);
    return new AcceptorSummary(withoutOld(all), last, known, false, false);
  }

  AcceptorSummary withoutVotesBelow(InstanceId first) {
    return new AcceptorSummary(withVotes(merged, merged.votes().stream()
        .filter(vote -> !vote.instance().before(first)).toList()), phase1c, seenStores, false,
        false);
  }

  /** Without decided votes, and without the configurations that no proposer needs any more. */
  private static MergedBlocks withoutOld(MergedBlocks all) {
    Map<Era, Configuration> eras = new TreeMap<>(all.configurations());
    eras.keySet().removeIf(era -> era.next().compareTo(all.active()) < 0);
    return new MergedBlocks(all.promised(), all.adopted(), all.active(), all.firstVote(),
        all.decidedBelow(), eras,
        all.votes().stream().filter(vote -> !vote.instance().before(all.firstVote())).toList());
  }

  private static MergedBlocks withVotes(MergedBlocks merged, List<Vote> votes) {
    return new MergedBlocks(merged.promised(), merged.adopted(), merged.active(),
        merged.firstVote(), merged.decidedBelow(), merged.configurations(), votes);
  }
}
