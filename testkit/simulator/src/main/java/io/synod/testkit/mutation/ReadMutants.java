package io.synod.testkit.mutation;

import io.synod.api.consensus.ForwardingConsensus;
import io.synod.api.election.ForwardingElection;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.event.ConsensusEvent.EarlierBallotsSettled;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReplicatedStateMachine.Reader;
import io.synod.testkit.decorator.ForwardingReplica;
import io.synod.testkit.simulator.NodeParts;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Mutants of reads that do not go through the log. */
final class ReadMutants {
  private ReadMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "read-before-settled", "a new leader gives read indices before its 1c is settled",
            "values chosen in earlier ballots are decided first (L reads)",
            parts -> parts.consensus(consensus -> new ForwardingConsensus(consensus) {
              @Override
              public void onEvent(Consumer<ConsensusEvent> receiver) {
                inner.onEvent(event -> {
                  receiver.accept(event);
                  if (event instanceof ConsensusEvent.Ready ready) {
                    receiver.accept(new EarlierBallotsSettled(ready.ballot()));
                  }
                });
              }
            })),
        new Mutant(
            "read-unconfirmed", "a leader gives read indices without asking a quorum",
            "a read is valid only in the highest ballot (L reads)",
            ReadMutants::unconfirmed),
        new Mutant(
            "stale-read", "a read is answered at once from the current state",
            "a linearizable read waits for an index (L reads)",
            parts -> atOnce(parts, EnumSet.allOf(ReadMode.class))),
        new Mutant(
            "read-unasked", "a read in the mode LINEARIZABLE is answered without an index",
            "a read at a follower waits for an index from the leader (L reads)",
            parts -> atOnce(parts, EnumSet.of(ReadMode.LINEARIZABLE))));
  }

  private static NodeParts atOnce(NodeParts parts, Set<ReadMode> these) {
    return parts.process(ReplicaMutants.replica(machine -> new ForwardingReplica(machine) {
      @Override
      public void read(
          ReadMode mode, InstanceId minIndex, byte[] query, Reader then) {
        inner.read(these.contains(mode) ? ReadMode.STALE : mode, minIndex, query, then);
      }
    }));
  }

  /**
   * Replaces the election by one that breaks no rule: a leader keeps leading until it sees another
   * ballot.
   */
  static NodeParts clinging(NodeParts parts) {
    return parts.election((context, election) -> new Clinging(election, context.self()));
  }

  private static NodeParts unconfirmed(NodeParts parts) {
    return clinging(parts)
        .consensus(consensus -> new ForwardingConsensus(consensus) {
          private Consumer<ConsensusEvent> events;
          private long number;

          @Override
          public void onEvent(Consumer<ConsensusEvent> receiver) {
            events = receiver;
            inner.onEvent(receiver);
          }

          @Override
          public long confirm() {
            number++;
            events.accept(new ConsensusEvent.LeadershipConfirmed(number));
            return number;
          }
        });
  }

  private static final class Clinging extends ForwardingElection {
    private final Optional<NodeId> self;
    private Optional<NodeId> current = Optional.empty();
    private Consumer<Optional<NodeId>> listener = leader -> {};

    Clinging(WeakLeaderElection inner, NodeId self) {
      super(inner);
      this.self = Optional.of(self);
    }

    @Override
    public Optional<NodeId> leader() {
      return current;
    }

    @Override
    public void onChange(Consumer<Optional<NodeId>> to) {
      listener = to;
      inner.onChange(leader -> {
        if (!current.equals(self)) {
          change(leader);
        }
      });
    }

    @Override
    public void onDeposed() {
      inner.onDeposed();
      change(inner.leader());
    }

    private void change(Optional<NodeId> leader) {
      if (!current.equals(leader)) {
        current = leader;
        listener.accept(leader);
      }
    }
  }
}
