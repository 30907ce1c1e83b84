package io.synod.api.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.consensus.ConfigurationsToRead.NextConfiguration;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Vote;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.Phase1Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A new leader reads the configuration that its final votes show. */
class ConfigurationsToReadTest {
  private static final NextConfiguration READ =
      new NextConfiguration(new Era(1), only("n2"));

  private static Configuration only(String id) {
    return new Configuration(List.of(Member.initial(id, "h:1")), "majority");
  }

  private static Optional<NextConfiguration> unread(Configuration inVotes) {
    Vote vote =
        new Vote(InstanceId.FIRST, Ballot.BOTTOM, new Reconfigure(Era.ZERO, inVotes).encode());
    SafeValues safe = new SafeValues(new Phase1Outcome.Committed(Ballot.BOTTOM, InstanceId.FIRST,
        Optional.empty(), InstanceId.FIRST, Era.ZERO, Era.ZERO, Map.of(), List.of(vote)));
    ConfigurationSource eraZero = KnownEras.startingWith(only("n1"));
    return ConfigurationsToRead.firstUnread(
        Era.ZERO, List.of(READ), eraZero, safe, InstanceId.FIRST);
  }

  @Test
  void aConfigurationIsReadOnce() {
    assertThat(unread(READ.configuration())).isEmpty();
  }

  @Test
  void anotherConfigurationOfAnEraThatWasReadIsReadToo() {
    Configuration other = only("n3");

    assertThat(unread(other)).contains(new NextConfiguration(new Era(1), other));
  }
}
