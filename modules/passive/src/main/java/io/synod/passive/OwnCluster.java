package io.synod.passive;

import io.synod.api.model.Ballot;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a passive acceptor belongs to the cluster of this process.
 *
 * @param stores those that the process knows to be of its cluster
 */
public record OwnCluster(ClusterId id, List<Incarnation> stores) {
  public static final OwnCluster UNKNOWN = new OwnCluster(ClusterId.NONE, List.of());

  private static final String ADVICE = ". Check synod.data, and give each cluster places of its"
      + " own: see 'Directory of another cluster' in docs/repair.md";

  /**
   * Gives the acceptor the id if it has none. Called before the first step, and again when the
   * process has learned the id. Blocks as the store does.
   *
   * @param inUse whether an earlier call has accepted this store
   * @throws StorageException if the process must not use it
   */
  public void claim(PassiveAcceptorStore store, boolean inUse) throws StorageException {
    boolean recognized = inUse || stores.contains(store.incarnation());
    ClusterId owner = store.claim(ClusterId.NONE).orElse(id); // it may keep none
    if (id.isKnown() && !owner.isKnown()) {
      if (!recognized && hasVoted(store)) {
        throw new StorageException("it has votes, but this cluster has never used it" + ADVICE);
      }
      owner = store.claim(id).orElse(id);
    }
    if (id.contradicts(owner)) {
      throw new StorageException(owner.describeStranger("it", "this node", id) + ADVICE);
    } else if (owner.isKnown() && !id.isKnown() && !recognized) {
      throw new StorageException("it belongs to the existing cluster " + owner + ", and no member"
          + " has called this node yet. To join that cluster, start another of its processes. For a"
          + " new cluster, use an empty place");
    }
  }

  /** A store gets a 1c only when a configuration gives it a vote. */
  private static boolean hasVoted(PassiveAcceptorStore store) throws StorageException {
    if (store.own().stream().anyMatch(record -> record instanceof DurableRecord.StoredPhase1c
        || record instanceof DurableRecord.Voted)) {
      return true;
    }
    MergedBlocks others = store.writeThenRead(
        new BlockUpdate(Ballot.BOTTOM, List.of(), Optional.of(InstanceId.FIRST)));
    return !others.votes().isEmpty() || !others.adopted().equals(Era.ZERO);
  }
}
