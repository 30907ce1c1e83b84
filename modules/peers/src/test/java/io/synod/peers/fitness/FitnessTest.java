package io.synod.peers.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Role;
import io.synod.peers.fitness.MemberFacts.Machine;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FitnessTest {
  private static MemberFacts member(Role role, MemberFacts.Disk disk, MemberFacts.Log log) {
    return new MemberFacts(role, true, false, disk, log, true, false, false, Machine.KEEPS_UP,
        false);
  }

  private static MemberFacts withMachine(Machine machine) {
    return new MemberFacts(Role.ACCEPTOR, true, false, MemberFacts.Disk.GOOD,
        MemberFacts.Log.CAUGHT_UP, true, false, false, machine, false);
  }

  @Test
  void aMemberWithAFullDiskIsFitForNothing() {
    MemberFacts full = member(Role.ACCEPTOR, MemberFacts.Disk.FULL, MemberFacts.Log.BEHIND);

    assertThat(List.of(Fitness.forQuorum(full), Fitness.toVote(full), Fitness.toLead(full)))
        .containsOnly(Optional.of(Unfit.FULL_DISK));
  }

  @Test
  void aMemberThatIsBehindCountsButGetsNoRole() {
    MemberFacts behind = member(Role.ACCEPTOR, MemberFacts.Disk.GOOD, MemberFacts.Log.BEHIND);

    assertThat(Fitness.forQuorum(behind)).isEmpty();
    assertThat(Fitness.toVote(behind)).contains(Unfit.BEHIND);
    assertThat(Fitness.toLead(behind)).contains(Unfit.BEHIND);
  }

  @Test
  void anAuxiliaryNeedsTheLogOnlyForAnotherRole() {
    MemberFacts auxiliary = member(Role.AUXILIARY, MemberFacts.Disk.GOOD, MemberFacts.Log.BEHIND);

    assertThat(Fitness.toVote(auxiliary)).isEmpty();
    assertThat(Fitness.toVote(auxiliary.given(Role.ACCEPTOR))).contains(Unfit.BEHIND);
  }

  @Test
  void anOutvotedReplicaVotesButDoesNotLead() {
    MemberFacts outvoted = new MemberFacts(Role.ACCEPTOR, true, false, MemberFacts.Disk.GOOD,
        MemberFacts.Log.CAUGHT_UP, true, false, true, Machine.KEEPS_UP, false);

    assertThat(Fitness.toVote(outvoted)).isEmpty();
    assertThat(Fitness.toLead(outvoted)).contains(Unfit.OUTVOTED);
  }

  @Test
  void aReplicaWhoseStateMachineLagsVotesButDoesNotLead() {
    MemberFacts lagging = withMachine(Machine.BUSY);

    assertThat(Fitness.toVote(lagging)).isEmpty();
    assertThat(Fitness.toLead(lagging)).contains(Unfit.MACHINE_LAGS);
    assertThat(Fitness.toServe(lagging)).isEmpty();
  }

  @Test
  void aReplicaWhoseStateMachineIsBehindOrUnknownVotesButDoesNotServe() {
    assertThat(Fitness.toVote(withMachine(Machine.BEHIND))).isEmpty();
    assertThat(Fitness.toLead(withMachine(Machine.BEHIND))).contains(Unfit.MACHINE_LAGS);
    assertThat(Fitness.toServe(withMachine(Machine.BEHIND))).contains(Unfit.MACHINE_BEHIND);
    assertThat(Fitness.toVote(withMachine(Machine.UNKNOWN))).isEmpty();
    assertThat(Fitness.toServe(withMachine(Machine.UNKNOWN))).contains(Unfit.MACHINE_UNKNOWN);
  }
}
