package io.synod.api.passive;

import io.synod.api.MayGrow;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Vote;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a process reads from a passive acceptor after its own write: the maximum over everything
 * that all other processes wrote there. The result may also include the process's own data; that
 * makes no difference.
 *
 * <p>Later releases may add components.
 *
 * @param promised the highest promise; if it is above the ballot of the step, the step is
 *     refused
 * @param adopted the highest era of a stored 1c
 * @param active the highest era recorded as active
 * @param firstVote a process has deleted its votes below this instance, because all is decided
 *     there and stored elsewhere
 * @param decidedBelow everything below this instance is decided
 * @param configurations of the eras found, if votes were requested
 * @param votes for each requested instance the vote in the highest ballot, in order of
 *     instances
 */
@MayGrow
public record MergedBlocks(
    Ballot promised, Era adopted, Era active, InstanceId firstVote, InstanceId decidedBelow,
    Map<Era, Configuration> configurations, List<Vote> votes) {
  /** The view of an acceptor to which no other process has written. */
  public static final MergedBlocks EMPTY = new MergedBlocks(
      Ballot.BOTTOM, Era.ZERO, Era.ZERO, InstanceId.FIRST, InstanceId.FIRST, Map.of(), List.of());

  /** Copies the votes, and the configurations in the order of eras. */
  public MergedBlocks {
    configurations = Collections.unmodifiableMap(new TreeMap<>(configurations));
    votes = List.copyOf(votes);
  }

  /** The maximum of both. */
  public MergedBlocks and(MergedBlocks other) {
    Map<Era, Configuration> eras = new TreeMap<>(configurations);
    eras.putAll(other.configurations);
    return new MergedBlocks(
        Ballot.max(promised, other.promised), Era.max(adopted, other.adopted),
        Era.max(active, other.active), InstanceId.max(firstVote, other.firstVote),
        InstanceId.max(decidedBelow, other.decidedBelow), eras,
        ProcessBlock.highest(votes, other.votes));
  }
}
