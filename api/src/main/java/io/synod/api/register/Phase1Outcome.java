package io.synod.api.register;

import io.synod.api.MayGrow;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Vote;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The result of read(k), that is, of phase 1. */
public sealed interface Phase1Outcome {
  /** The ballot of the read. */
  Ballot ballot();

  /**
   * A read quorum of each requested era has answered. Everything below {@code firstVote} is
   * decided, and must be fetched from {@code holder} or another peer. Everything below
   * {@code decidedBelow} is decided too. For instances ≥ firstVote, {@code votes} contains the vote
   * in the highest ballot if there is any, in order of instances. The eras are the highest of all
   * answers.
   *
   * <p>Later releases may add components.
   */
  @MayGrow
  record Committed(
      Ballot ballot, InstanceId firstVote, Optional<NodeId> holder, InstanceId decidedBelow,
      Era active, Era adopted, Map<Era, Configuration> configurations, List<Vote> votes)
      implements Phase1Outcome {
    /** Copies the votes, and the configurations in the order of eras. */
    public Committed {
      configurations = Collections.unmodifiableMap(new TreeMap<>(configurations));
      votes = List.copyOf(votes);
    }

    /**
     * Merges the promises of a read. The caller has checked that they are enough.
     *
     * @param <K> identifies the store that has answered
     * @param holder returns the node of a store, unless it is a passive acceptor: that has no
     *     log. If it is empty, missing decisions are fetched from any peer that reports them
     */
    public static <K> Committed of(
        Ballot ballot, Map<K, Promise> promises, Function<K, Optional<NodeId>> holder) {
      InstanceId firstVote = InstanceId.FIRST;
      InstanceId decidedBelow = InstanceId.FIRST;
      Era active = Era.ZERO;
      Era adopted = Era.ZERO;
      Optional<NodeId> furthest = Optional.empty();
      Map<Era, Configuration> configurations = new TreeMap<>();
      for (Map.Entry<K, Promise> entry : promises.entrySet()) {
        Promise promise = entry.getValue();
        if (firstVote.before(promise.firstVote())) {
          firstVote = promise.firstVote();
          furthest = holder.apply(entry.getKey());
        }
        decidedBelow = InstanceId.max(decidedBelow, promise.decidedBelow());
        active = Era.max(active, promise.active());
        adopted = Era.max(adopted, promise.adopted());
        configurations.putAll(promise.configurations());
      }
      return new Committed(ballot, firstVote, furthest, decidedBelow, active, adopted,
          configurations, highestVotes(promises.values(), firstVote));
    }

    private static List<Vote> highestVotes(Collection<Promise> promises, InstanceId from) {
      Map<InstanceId, Vote> highest = new TreeMap<>();
      promises.stream().flatMap(promise -> promise.votes().stream())
          .filter(vote -> !vote.instance().before(from))
          .forEach(vote -> highest.merge(vote.instance(), vote, Vote::higher));
      return List.copyOf(highest.values());
    }
  }

  /**
   * An acceptor has lost its memory, and a read that begins now needs fewer answers (variant
   * {@code diskless}). The proposer must repeat the read in its next ballot, so that answers to the
   * earlier read do not count.
   *
   * <p>Later releases may add components.
   */
  @MayGrow
  record Retry(Ballot ballot) implements Phase1Outcome {}

  /** An acceptor had promised the ballot {@code higher}. Later releases may add components. */
  @MayGrow
  record Aborted(Ballot ballot, Ballot higher) implements Phase1Outcome {}
}
