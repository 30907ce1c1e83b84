package io.synod.consensus;

import io.synod.api.consensus.AbstractConsensus;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.RoundBasedRegister;
import java.util.ArrayList;
import java.util.List;

/**
 * The proposer: propose(k, v) in the mode that each era names (Deconstructing Paxos, figures 6 and
 * 21).
 */
final class Proposer extends AbstractConsensus {
  private final ConfigurationSource configurations;
  private final ConsensusMode usual;
  /**
   * A read has found votes where proposals were meant to go. They wait for those decisions, because
   * a fenced message must not follow an undecided instance.
   */
  private boolean displaced;
  /** The era of the last ballot that began with a read. */
  private Era lastRead = Era.ZERO;

  Proposer(
      NodeId self, Incarnation store, RoundBasedRegister register,
      ConfigurationSource configurations, ConsensusMode usual) {
    super(self, store, register, configurations);
    this.configurations = configurations;
    this.usual = usual;
  }

  private boolean isClassic(Configuration era) {
    return era.mode().orElse(usual) == ConsensusMode.CLASSIC;
  }

  @Override
  protected List<Value> onRead(List<Value> found) {
    lastRead = era();
    List<Value> safe = new ArrayList<>(found);
    displaced = !found.isEmpty() && !proposals().isEmpty();
    if (!displaced && isClassic(configuration())
        && proposals().stream().noneMatch(value -> value.kind() == Value.Kind.RECONFIGURE)) {
      // also safe, because no acceptor has voted there: for them the 1c replaces the 2a
      safe.addAll(proposals());
      proposals().clear();
    }
    return safe;
  }

  @Override
  protected void onProposals(boolean justRead) {
    displaced &= isWriting();
    if (displaced) {
      return;
    }
    if (justRead || !isClassic(configuration()) || awaitsActivation()) {
      while (!proposals().isEmpty()) {
        write(proposals().remove());
      }
    } else if (!isWriting()) {
      readAgain();
    }
  }

  /**
   * An era becomes active when the log below a 1c is on disk. Under load that would never be so if
   * each round sent a later 1c.
   */
  private boolean awaitsActivation() {
    return lastRead.equals(era()) && configurations.active().compareTo(era()) < 0;
  }

  @Override
  protected boolean readsInNextEra() {
    return isClassic(configuration());
  }

  @Override
  public boolean mayReadAgain() {
    return isClassic(configurations.activeConfiguration());
  }
}
