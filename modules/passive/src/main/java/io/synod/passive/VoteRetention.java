package io.synod.passive;

import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.Settings;
import io.synod.register.PaxosAcceptor;
import io.synod.register.proposer.RegisterSettings;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Decides which votes a passive acceptor may delete, and how many new ones fit into its store. On
 * the thread of its {@link PassiveAcceptorProxy}.
 */
public final class VoteRetention {
  /** What is kept for absent processes. */
  private static final FixedLimit KEPT_VOTES = new FixedLimit(1 << 14, 128);
  private static final long LEAST_KEPT_BYTES = 64 << 10;
  /** What a store keeps for a vote besides its value, at most. */
  private static final int VOTE_OVERHEAD = 200;

  private final Settings settings;
  private InstanceId durableAtMost = InstanceId.NONE;
  private InstanceId durableAtAll = InstanceId.NONE;
  private InstanceId durableHere = InstanceId.NONE;
  private InstanceId durableAtPresent = InstanceId.NONE;
  /** How many bytes of further votes the store can hold. */
  private long room = Long.MAX_VALUE;

  VoteRetention(Settings settings) {
    this.settings = settings;
  }

  static long sizeOfVote(Value value) {
    return (long) value.size() + VOTE_OVERHEAD;
  }

  /**
   * The durable decided prefix of the processes that keep the state machine. Votes up to
   * {@code atAll} may be deleted; everything up to {@code atMost} is safe without this acceptor.
   */
  public void durablePrefix(InstanceId atAll, InstanceId atMost) {
    durableAtAll = InstanceId.max(durableAtAll, atAll);
    durableAtMost = InstanceId.max(durableAtMost, atMost);
  }

  /** The decided prefix that is on the disk of this process. */
  public void ownPrefix(InstanceId upTo) {
    durableHere = upTo;
  }

  /** The decided prefix that is on the disks of the processes that keep up. */
  public void presentPrefix(InstanceId upTo) {
    durableAtPresent = upTo;
  }

  /** Sets how many bytes of further votes the store can hold. */
  public void room(long bytes) {
    room = bytes;
  }

  /** The votes up to this instance may be deleted. */
  InstanceId deletable() {
    return durableAtAll;
  }

  /** The values up to this instance are safe without this acceptor. */
  InstanceId safeElsewhere() {
    return durableAtMost;
  }

  /** Keeps no vote for absent processes if its value is {@linkplain #safeElsewhere safe}. */
  void dropSafeVotes() {
    durableAtAll = InstanceId.max(durableAtAll, durableAtMost);
  }

  /**
   * A full acceptor votes no more, so it cannot keep everything for a process that stays away. That
   * process finds a later first vote in phase 1, and must copy the log of a peer.
   */
  void dropVotesForAbsentProcesses(PaxosAcceptor acceptor, LongSupplier requestedBytes) {
    long requested = durableAtAll.before(durableAtPresent) ? requestedBytes.getAsLong() : 0;
    if (requested > 0 && (acceptor.voteCount() >= KEPT_VOTES.in(settings)
        || acceptor.voteBytes() + requested > keptBytes())) {
      durableAtAll = durableAtPresent;
      acceptor.discardVotesUpTo(durableAtAll);
    }
  }

  /** The votes are also in the heap, for each acceptor, and this key shrinks with the heap. */
  private long keptBytes() {
    long stream = settings.get(RegisterSettings.STREAM_BYTES);
    return Math.max(LEAST_KEPT_BYTES, Math.min(stream, Phase1c.MAX_WINDOW_BYTES) / 2);
  }

  /**
   * The first values of the request, as many as the store can hold. After an interruption the
   * proposer also repeats values that were decided without this acceptor meanwhile, and all of them
   * together may be too many. It sends the others again. A change of members uses the space that
   * the store reserves for it, because only such a change may be able to empty the store.
   */
  Optional<Accept> fitting(PaxosAcceptor acceptor, Accept request) {
    int count = 0;
    InstanceId instance = request.first();
    for (Value value : request.values()) {
      boolean voted = !durableAtAll.before(instance)
          || acceptor.voteIn(request.ballot(), instance) != null;
      long size = voted ? 0 : sizeOfVote(value);
      if (size > room && value.kind() != Value.Kind.RECONFIGURE) {
        break;
      }
      room -= size;
      count++;
      instance = instance.next();
    }
    if (count == request.values().size()) {
      return Optional.of(request);
    }
    return count == 0 ? Optional.empty() : Optional.of(new Accept(request.ballot(),
        request.first(), request.values().subList(0, count), request.decided()));
  }

  /**
   * Old votes are kept until all leaders have their values, and after a restart nobody knows what
   * an absent one has. If they leave no space for a 1c, nothing could be decided, not even that the
   * absent one loses its vote. So the votes give way whose values are on the disk of this process.
   */
  void makeRoom(PaxosAcceptor acceptor, Phase1c phase1c) {
    long needed = 0;
    InstanceId instance = phase1c.firstUndecided();
    for (Value value : phase1c.safeValues()) {
      needed += acceptor.vote(instance) == null ? sizeOfVote(value) : 0;
      instance = instance.next();
    }
    if (needed > Math.max(0, room)) {
      durableAtAll = InstanceId.max(durableAtAll, durableHere);
    }
  }
}
