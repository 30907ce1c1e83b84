package io.synod.api.consensus;

import io.synod.api.consensus.ConfigurationsToRead.NextConfiguration;
import io.synod.api.model.Era;
import io.synod.api.register.Phase1Outcome;
import java.util.List;

/** What the current ballot of a proposer waits for. */
sealed interface ProposerPhase {
  /** There is no ballot. */
  record Idle() implements ProposerPhase {}

  /** The source of configurations has not allowed the read yet; {@code from} was active. */
  record Registering(Era from) implements ProposerPhase {}

  /** Phase 1, which began with the acceptors of the era {@code from}, and went on to the others. */
  record Reading(Era from, List<NextConfiguration> others) implements ProposerPhase {}

  /** Phase 1 has ended, and this node fetches the decisions that it lacks. */
  record Learning(Reading reading, Phase1Outcome.Committed read) implements ProposerPhase {}

  /** Phase 2: the 1c is sent. */
  record Writing() implements ProposerPhase {}
}
