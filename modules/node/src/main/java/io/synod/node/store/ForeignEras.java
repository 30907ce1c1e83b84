package io.synod.node.store;

import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Value;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.timing.Durations;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Ignores a peer that reports an era which this cluster cannot have decided. A copy of the cluster
 * has the same id, and its log may just continue this one, so that no digest differs.
 *
 * <p>This only drops messages, so it cannot harm agreement. Nor does it keep a real era out. A
 * write quorum has voted for that one, so a member of each read quorum has the vote or the
 * decision. That member holds nothing back, and the others stop when it reports the era.
 */
final class ForeignEras {
  /** The largest window of a leader. */
  private static final int VOTES_AHEAD = 4096;
  /** Names come from the network, so their number needs a limit. */
  private static final int MAX = 64;

  private final ProtocolStack layers;
  private final ConfigurationSource configurations;
  private final LogComparison logs;
  private final BooleanSupplier votes;
  private final Map<NodeId, Claim> claims = new TreeMap<>();

  private record Claim(Era era, long nanos, boolean held) {}

  ForeignEras(ProtocolStack layers, LogComparison logs, BooleanSupplier votes) {
    this.votes = votes;
    this.layers = layers;
    this.configurations = layers.configurations();
    this.logs = logs;
  }

  /** Whether the message must be dropped. A verdict lasts until its sender shows an era again. */
  boolean holdsBack(NodeId from, Message message) {
    if (message instanceof BroadcastMessage.NodeProgress progress) {
      shown(from, progress.active());
    } else if (message instanceof ReconfigMessage.ConfigurationActive told) {
      shown(from, told.era());
    } else if (message instanceof RegisterMessage.Prepare prepare) {
      shown(from, prepare.era());
    }
    return !claims.isEmpty() && isHeld(from);
  }

  private void shown(NodeId from, Era era) {
    claims.remove(from);
    if (era.compareTo(configurations.active()) > 0) {
      claims.values().removeIf(claim -> !isOpen(claim));
      if (claims.size() < MAX) {
        claims.put(from, new Claim(era, layers.context().clock().nanos(), isImpossible(from)));
      }
    }
  }

  private boolean isOpen(Claim claim) {
    return claim.era().compareTo(configurations.active()) > 0
        && layers.context().clock().nanos() - claim.nanos() < 2 * Durations.WATCH;
  }

  private boolean isHeld(NodeId peer) {
    Claim claim = claims.get(peer);
    return claim != null && claim.held() && isOpen(claim);
  }

  /** A master makes eras without votes, and passive acceptors do not report theirs. */
  private boolean isImpossible(NodeId claimant) {
    Configuration active = configurations.activeConfiguration();
    if (!configurations.decidedByLog(active) || !active.passive().isEmpty()
        || !votes.getAsBoolean() || configurations.eras().configurations().keySet().stream()
            .anyMatch(era -> era.compareTo(configurations.active()) > 0)) {
      return false;
    }
    Set<NodeId> side = logs.side(InstanceId.NONE);
    side.remove(claimant);
    side.removeAll(claims.keySet());
    return QuorumSystem.hasBothQuorums(layers.quorums().apply(active), side)
        && (active.acceptors().size() == 1 && side.size() == 1 || followsOneOf(side))
        && !hasVotedForChange();
  }

  /** A leader that has finished phase 1 has also found the votes that are far ahead of this log. */
  private boolean followsOneOf(Set<NodeId> side) {
    Ballot promised = layers.acceptor().promised();
    return side.contains(promised.proposer()) && layers.acceptor().currentBallot()
        .filter(started -> started.ballot().sameLeader(promised)).isPresent();
  }

  private boolean hasVotedForChange() {
    return IntStream.rangeClosed(1, VOTES_AHEAD)
        .mapToObj(i -> layers.acceptor().vote(layers.broadcast().decided().plus(i)))
        .anyMatch(vote -> vote != null && vote.kind() == Value.Kind.RECONFIGURE);
  }

  Optional<String> warning() {
    return claims.keySet().stream().filter(this::isHeld).findFirst().map(peer -> peer
        + " reports era " + claims.get(peer).era() + ", which this cluster has not decided, so it"
        + " is ignored. Probably it belongs to a copy of the cluster: stop it, and see 'Copies of"
        + " a cluster' in docs/repair.md");
  }
}
