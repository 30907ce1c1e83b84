package io.synod.passive.sharedstorage;

import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Vote;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.ProcessBlock;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Activated;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.DurableRecord.DecidedUpTo;
import io.synod.api.storage.DurableRecord.PeerStoreSeen;
import io.synod.api.storage.DurableRecord.StoredPhase1c;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The single block of an acceptor to which all processes write. It behaves like a compare-and-swap
 * acceptor: if the ballot of a step is lower than the promise in the block, only those records are
 * written that are true under every leader. Not thread-safe.
 */
public final class SharedBlock {
  private final ProcessBlock block = new ProcessBlock();
  private final Map<NodeId, Incarnation> seenStores = new TreeMap<>();
  private final Set<Era> configurations = new TreeSet<>();
  private Optional<Phase1c> phase1c = Optional.empty();

  /** The block that results from these records, in the order in which they were written. */
  public static SharedBlock of(List<DurableRecord> records) {
    SharedBlock shared = new SharedBlock();
    records.forEach(shared::apply);
    return shared;
  }

  /** Applies the next record. */
  public void apply(DurableRecord record) {
    block.apply(record);
    if (record instanceof StoredPhase1c stored) {
      phase1c = higher(phase1c, Optional.of(withoutWindow(stored.phase1c())));
      configurations.add(stored.phase1c().era());
    } else if (record instanceof PeerStoreSeen first) {
      seenStores.putIfAbsent(first.node(), first.incarnation());
    } else if (record instanceof Activated active) {
      configurations.add(active.era());
    } else if (record instanceof Checkpoint checkpoint) {
      configurations.addAll(checkpoint.eras().configurations().keySet());
      phase1c = higher(phase1c, checkpoint.phase1c());
      checkpoint.seenStores().forEach(seenStores::putIfAbsent);
    }
  }

  /**
   * The records of that process's step that must be written now; empty if the step changes nothing.
   */
  public List<DurableRecord> written(NodeId process, BlockUpdate update) {
    MergedBlocks now = view(Optional.empty());
    boolean refused = refuses(now, update);
    List<DurableRecord> written = new ArrayList<>();
    for (DurableRecord record : update.records()) {
      if (record instanceof Checkpoint checkpoint && refused) {
        // The block already contains everything else in this checkpoint.
        add(new DecidedUpTo(checkpoint.firstVote().plus(-1)), now, written);
      } else if (record instanceof Checkpoint checkpoint) {
        written.clear();
        written.add(with(process, checkpoint));
      } else if (!refused || outlastsRefusal(record, update)) {
        add(record, now, written);
      }
    }
    return written;
  }

  private void add(DurableRecord record, MergedBlocks now, List<DurableRecord> written) {
    if (!knows(record, now)) {
      written.add(record);
    }
  }

  /** Whether the block already contains the fact. */
  private boolean knows(DurableRecord record, MergedBlocks now) {
    if (record instanceof DecidedUpTo decided) {
      return decided.upTo().before(now.firstVote());
    } else if (record instanceof Activated activated) {
      return activated.era().compareTo(now.active()) <= 0
          && configurations.contains(activated.era());
    }
    return record instanceof PeerStoreSeen first && seenStores.containsKey(first.node());
  }

  /** Because of a higher promise, or because the 1c belongs to an era that was left. */
  private static boolean refuses(MergedBlocks now, BlockUpdate update) {
    return update.ballot().before(now.promised())
        || update.records().stream().anyMatch(record -> record instanceof StoredPhase1c stored
            && stored.phase1c().era().compareTo(now.adopted()) < 0);
  }

  /**
   * A refused ballot leaves nothing here that its process could forget. Only that process could
   * record its store, and it would take the lease from the leader to do so.
   */
  private static boolean outlastsRefusal(DurableRecord record, BlockUpdate update) {
    return record instanceof PeerStoreSeen ? update.ballot().equals(Ballot.BOTTOM) : isFact(record);
  }

  /** Whether the record is true under every leader. */
  static boolean isFact(DurableRecord record) {
    return record instanceof PeerStoreSeen || record instanceof Activated
        || record instanceof DecidedUpTo;
  }

  /** The checkpoint of the whole block, after one process has repeated everything that it wrote. */
  private Checkpoint with(NodeId process, Checkpoint own) {
    Checkpoint all = checkpoint();
    List<Vote> others = all.votes().stream()
        .filter(vote -> !vote.ballot().proposer().equals(process)).toList();
    InstanceId firstVote = InstanceId.max(all.firstVote(), own.firstVote());
    Map<NodeId, Incarnation> first = new TreeMap<>(own.seenStores());
    first.putAll(all.seenStores());
    Map<Era, Configuration> configurations = new TreeMap<>(all.eras().configurations());
    configurations.putAll(own.eras().configurations());
    Era active = Era.max(all.eras().active(), own.eras().active());
    return new Checkpoint(
        0, false, first, Ballot.max(all.promised(), own.promised()),
        higher(all.phase1c(), own.phase1c()), firstVote,
        InstanceId.max(all.decidedBelow(), own.decidedBelow()),
        Era.max(all.adopted(), own.adopted()),
        new KnownConfigurations(active, Era.ZERO, configurations), Ballot.BOTTOM,
        firstVote.plus(-1), ProcessBlock.highest(others, own.votes()).stream()
            .filter(vote -> !vote.instance().before(firstVote)).toList());
  }

  private static Optional<Phase1c> higher(Optional<Phase1c> some, Optional<Phase1c> other) {
    boolean second = other.isPresent()
        && (some.isEmpty() || some.get().ballot().before(other.get().ballot()));
    return second ? other : some;
  }

  private static Phase1c withoutWindow(Phase1c stored) {
    return new Phase1c(
        stored.ballot(), stored.era(), stored.configuration(), stored.firstUndecided(), List.of());
  }

  /** The content, with votes and configurations if requested. */
  public MergedBlocks view(Optional<InstanceId> votesFrom) {
    return block.view(votesFrom);
  }

  /** The whole content in one record. */
  public Checkpoint checkpoint() {
    MergedBlocks all = block.view(Optional.of(InstanceId.FIRST));
    return new Checkpoint(
        0, false, seenStores, all.promised(), phase1c, all.firstVote(), all.decidedBelow(),
        all.adopted(), new KnownConfigurations(all.active(), Era.ZERO, all.configurations()),
        Ballot.BOTTOM, all.firstVote().plus(-1), all.votes());
  }

  /** The whole content, for a process that starts. */
  public List<DurableRecord> own() {
    List<DurableRecord> own = new ArrayList<>();
    own.add(checkpoint());
    seenStores.forEach((process, store) -> own.add(new PeerStoreSeen(process, store)));
    return own;
  }
}
