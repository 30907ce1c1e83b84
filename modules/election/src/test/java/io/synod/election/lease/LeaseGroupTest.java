package io.synod.election.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Clock;
import io.synod.api.election.LeaderSupport;
import io.synod.api.message.ElectionMessage.LeaseReleased;
import io.synod.api.message.ElectionMessage.RequestLease;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Settings;
import io.synod.peers.timing.ClockDrift;
import io.synod.quorum.MajorityPlugin;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One voter and one holder with different clocks. */
class LeaseGroupTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");
  private static final long LEASE = 1_000_000;

  private long trueTime;

  /** Shows so many percent of true time, from an origin of its own. */
  private Clock clock(int percent) {
    return new Clock() {
      @Override
      public long nanos() {
        return -77 + trueTime * percent / 100;
      }

      @Override
      public long wallMillis() {
        throw new AssertionError("leases go by clocks that nobody sets");
      }
    };
  }

  private static LeaderSupport majority(NodeId... acceptors) {
    List<Member> members =
        Stream.of(acceptors).map(id -> Member.initial(id.name(), id + ":1")).toList();
    return LeaderSupport.of(
        new Quorums(name -> new MajorityPlugin()), true)
        .apply(new Configuration(members, "majority"));
  }

  private static RequestLease asked(long number) {
    return new RequestLease(number, LEASE, false);
  }

  /** A voter whose first wait is over. */
  private LeaseVote voter(int percent) {
    LeaseVote grant = new LeaseVote(clock(percent), LEASE);
    grant.waitLongest();
    trueTime += 2 * LEASE;
    return grant;
  }

  private OwnLease ownLease(int percent, int drift) {
    return new OwnLease(
        clock(percent), ClockDrift.usable(LEASE, Settings.DEFAULTS.with(ClockDrift.BOUND, drift)),
        7);
  }

  @Test
  void aStartedNodeGrantsNoLeaseAtFirst() {
    LeaseVote grant = new LeaseVote(clock(100), LEASE);
    grant.waitLongest();
    trueTime += LEASE - 1;
    assertThat(grant.grant(N1, asked(1))).isFalse();
    trueTime++;
    assertThat(grant.grant(N1, asked(1))).isTrue();
  }

  @Test
  void oneLeaseIsGrantedAtATimeWithALimitedDuration() {
    LeaseVote grant = voter(100);
    assertThat(grant.grant(N1, new RequestLease(1, LEASE + 1, false))).isFalse();
    assertThat(grant.grant(N1, asked(1))).isTrue();
    assertThat(grant.grant(N2, asked(1))).isFalse();
    trueTime += LEASE / 2;
    assertThat(grant.grant(N1, asked(2))).as("renewed").isTrue();
    trueTime += LEASE - 1;
    assertThat(grant.grant(N2, asked(2))).isFalse();
    trueTime++;
    assertThat(grant.grant(N2, asked(3))).isTrue();
  }

  @Test
  void aReleaseEndsOnlyItsOwnGrant() {
    LeaseVote grant = voter(100);
    grant.grant(N1, asked(1));
    grant.release(N2, new LeaseReleased(1));
    grant.grant(N1, asked(2));
    grant.release(N1, new LeaseReleased(1));
    assertThat(grant.grant(N2, asked(9))).as("an old copy").isFalse();
    grant.release(N1, new LeaseReleased(2));
    assertThat(grant.grant(N2, asked(9))).isTrue();
  }

  @Test
  void aLeaderLeaseNeedsAQuorum() {
    OwnLease lease = ownLease(100, 0);
    long number = lease.ask();
    lease.granted(N1, number);
    lease.granted(N1, number);
    lease.granted(N2, number + 1);
    assertThat(lease.holds(majority(N1, N2, N3))).isFalse();
    lease.granted(N2, number);
    assertThat(lease.holds(majority(N1, N2, N3))).isTrue();
    assertThat(lease.holds(majority(N1, N3))).as("other voters").isFalse();
    lease.end();
    assertThat(lease.holds(majority(N1, N2, N3))).isFalse();
    lease.granted(N1, number);
    assertThat(lease.holds(majority(N1))).as("a grant that comes after the end").isFalse();
  }

  /** With any clock drift within the bound, and any message delay. */
  @ParameterizedTest
  @CsvSource({
      "100, 100, 0, 0", "95, 105, 5, 0", "105, 95, 5, 0", "80, 120, 20, 0", "80, 120, 20, 300000",
      "120, 80, 20, 200000", "50, 150, 50, 1000"})
  void theHolderStopsBeforeTheVoterGrantsToAnother(
      int holderPercent, int voterPercent, int drift, long onItsWay) {
    LeaseVote grant = voter(voterPercent);
    OwnLease lease = ownLease(holderPercent, drift);
    RequestLease asked = asked(lease.ask());
    trueTime += onItsWay;
    assertThat(grant.grant(N1, asked)).isTrue();
    trueTime += onItsWay;
    lease.granted(N1, asked.number());
    boolean held = false;
    for (int step = 0; step < 4000; step++) {
      trueTime += 1000;
      boolean holds = lease.holds(majority(N1));
      held |= holds;
      if (grant.grant(N2, asked(99))) {
        assertThat(holds).as("at %s", trueTime).isFalse();
        assertThat(held).isTrue();
        return;
      }
    }
    throw new AssertionError("the grant never ended");
  }
}
