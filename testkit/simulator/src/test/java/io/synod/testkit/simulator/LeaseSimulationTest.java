package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.register.readlease.LeaseSettings;
import io.synod.testkit.mutation.Mutants;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A leader is disconnected while it holds a lease, and another one continues. With the rules of
 * leases no read is stale; if one of them is broken, the oracle finds it. The old leader never
 * resigns here, so that only the end of its lease stops it.
 */
@Tag("simulation")
class LeaseSimulationTest {
  private static final long SEED = 5;

  private final Variant variant = new Variants().multiPaxos()
      .with("synod.election.confirm", "self");
  private final Variant longLease = variant.with(LeaseSettings.DURATION, Duration.ofSeconds(10));
  private final Variant shortLease = variant.with(LeaseSettings.DURATION, Duration.ofMillis(100));

  private static CutOffLeader cutOff(Variant variant) {
    return cutOff(variant, Alteration.NONE);
  }

  private static CutOffLeader cutOff(Variant variant, Alteration alteration) {
    CutOffLeader run = new CutOffLeader(variant, alteration, SEED);
    run.lead();
    run.cutOff();
    return run;
  }

  @Test
  void theNextLeaderWaitsForTheLease() {
    CutOffLeader run = cutOff(shortLease);
    long before = run.applied();
    run.goOn(Duration.ofSeconds(5));
    assertThat(run.violations()).isEmpty();
    assertThat(run.applied()).isGreaterThan(before);
  }

  @Test
  void readsAfterTheEndOfALeaseAreFound() {
    CutOffLeader run = cutOff(BrokenLeases.servedAfterExpiry(shortLease));
    run.goOn(Duration.ofSeconds(5));
    assertStaleLeaseRead(run);
  }

  @Test
  void aGrantThatExcludesNoProposerIsFound() {
    CutOffLeader run = cutOff(BrokenLeases.grantedInVain(longLease));
    run.goOn(Duration.ofSeconds(5));
    assertStaleLeaseRead(run);
  }

  @Test
  void noReadIsStaleWhileClocksDriftWithinTheBound() {
    CutOffLeader run = cutOff(longLease);
    run.driftApart();
    run.goOn(Duration.ofSeconds(14));
    assertThat(run.violations()).isEmpty();
  }

  @Test
  void aLeaseThatIgnoresTheDriftIsFound() {
    CutOffLeader run = cutOff(longLease, Mutants.named("lease-ignores-drift"));
    run.driftApart();
    run.goOn(Duration.ofSeconds(14));
    assertStaleLeaseRead(run);
  }

  /** The leader receives its last grants seconds after the acceptors have begun to count. */
  private CutOffLeader cutOffWithLateGrants(Alteration alteration) {
    CutOffLeader run = new CutOffLeader(longLease, alteration, SEED);
    run.lead();
    run.answerLate(Duration.ofSeconds(4));
    run.cutOff();
    run.driftApart();
    run.goOn(Duration.ofSeconds(14));
    return run;
  }

  @Test
  void noReadIsStaleIfGrantsAreLate() {
    assertThat(cutOffWithLateGrants(Alteration.NONE).violations()).isEmpty();
  }

  @Test
  void aLeaseCountedFromTheReceiptOfItsGrantsIsFound() {
    assertStaleLeaseRead(cutOffWithLateGrants(Mutants.named("lease-from-receipt")));
  }

  @Test
  void theWallClockHasNoEffectOnLeases() {
    CutOffLeader run = cutOff(longLease);
    run.setBack();
    run.goOn(Duration.ofSeconds(14));
    assertThat(run.violations()).isEmpty();
  }

  @Test
  void aLeaseThatUsesTheWallClockIsFound() {
    CutOffLeader run = cutOff(BrokenLeases.byWallClock(longLease));
    run.setBack();
    run.goOn(Duration.ofSeconds(14));
    assertStaleLeaseRead(run);
  }

  @Test
  void theNextLeaderWaitsForRestartedAcceptors() {
    CutOffLeader run = cutOff(longLease);
    run.restartOthers();
    run.goOn(Duration.ofSeconds(1)); // they tell each other what was decided before
    long before = run.applied();
    run.goOn(Duration.ofSeconds(4));
    assertThat(run.applied()).as("nobody leads before the lease is over").isEqualTo(before);
    run.goOn(Duration.ofSeconds(10));
    assertThat(run.applied()).isGreaterThan(before);
    assertThat(run.violations()).isEmpty();
  }

  @Test
  void aRestartWithoutAWaitIsFound() {
    CutOffLeader run = cutOff(BrokenLeases.restartedWithoutWaiting(longLease));
    run.restartOthers();
    run.goOn(Duration.ofSeconds(8));
    assertStaleLeaseRead(run);
  }

  private static void assertStaleLeaseRead(CutOffLeader run) {
    assertThat(run.violations()).isNotEmpty().allSatisfy(violation -> {
      assertThat(violation.property()).isEqualTo("Linearizability");
      assertThat(violation.second()).contains("the read, LEASE, answered");
    });
  }
}
