package io.synod.passive;

import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Vote;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.ProcessBlock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Combines the answer computed from one process's block with the blocks of all other processes. If
 * another process has promised a higher ballot, the result is a refusal; otherwise it is the
 * maximum over all blocks.
 *
 * @param adopted the highest era of a 1c in this process's block
 * @param durableAtMost the last instance up to which the decided prefix is safe without this
 *     acceptor
 */
record MergedReply(Incarnation store, MergedBlocks others, Era adopted, InstanceId durableAtMost) {
  /** The combined answer; empty if the acceptor must not answer. */
  Optional<Reply> after(Reply own) {
    if (own instanceof Nack) {
      return Optional.of(own);
    } else if (own.ballot().before(others.promised())) {
      return Optional.of(new Nack(own.ballot(), store, others.promised()));
    } else if (own instanceof Promise promise) {
      return Optional.of(merged(promise));
    } else if (adopted.compareTo(others.adopted()) < 0) {
      // another process has stored a 1c of a later era: treated as if this request came after it
      return Optional.empty();
    } else if (own instanceof BallotStarted ballotStarted) {
      return Optional.of(new BallotStarted(ballotStarted.ballot(), store, durableAtMost));
    }
    return Optional.of(own);
  }

  private Promise merged(Promise own) {
    InstanceId firstVote = InstanceId.max(own.firstVote(), others.firstVote());
    Map<Era, Configuration> configurations = new TreeMap<>(others.configurations());
    configurations.putAll(own.configurations());
    List<Vote> votes = ProcessBlock.highest(own.votes(), others.votes()).stream()
        .filter(vote -> !vote.instance().before(firstVote)).toList();
    return new Promise(
        own.ballot(), store, own.firstStore(), firstVote,
        InstanceId.max(own.decidedBelow(), others.decidedBelow()),
        Era.max(own.active(), others.active()), Era.max(own.adopted(), others.adopted()),
        configurations, votes);
  }
}
