package io.synod.runtime.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListenAddressTest {
  private static final String MEMBERS = "n1@host1:7371,n2@host2:7371";
  private static final String UNKNOWN = "unknown";

  private final Map<String, String> settings = new HashMap<>(
      Map.of("synod.node", "n1", "synod.members", MEMBERS, "synod.data", "unused"));

  /** Each look-up of host1 takes the next of its addresses, up to the last. */
  private String chosen(boolean tls, String host2, String... host1) throws Exception {
    NodeConfig config = NodeConfig.resolve(
        Synod.catalog(List.of()), new ConfigurationInputs(Optional.empty(), settings, Map.of()));
    Deque<String> answers = new ArrayDeque<>(List.of(host1));
    return new ListenAddress(config, tls, name -> Optional.of(name.equals("host2") ? host2
        : answers.size() > 1 ? answers.pop() : answers.element())
        .filter(address -> !address.equals(UNKNOWN)).flatMap(ListenAddress::lookUp))
        .choose().toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.1.1", "127.0.0.1", "::1", UNKNOWN})
  void aPortWithTlsIsOpenToAllIfItsNameIsALoopbackAddressOrUnknown(String own) throws Exception {
    assertThat(chosen(true, "192.0.2.2", own)).isEqualTo("0.0.0.0:7371");
  }

  @Test
  void aPortThatDoesNotRequireTlsIsNeverOpenedWider() throws Exception {
    assertThat(chosen(false, "192.0.2.2", "127.0.1.1")).isEqualTo("127.0.1.1:7371");
  }

  @Test
  void withoutTlsItWaitsForItsName() throws Exception {
    assertThat(chosen(false, "192.0.2.2", UNKNOWN, UNKNOWN, "192.0.2.1"))
        .isEqualTo("192.0.2.1:7371");
  }

  @Test
  void anAddressOfTheNetworkStays() throws Exception {
    assertThat(chosen(true, "192.0.2.2", "192.0.2.1")).isEqualTo("192.0.2.1:7371");
  }

  @Test
  void aNameThatTheOperatorHasChosenIsOpenedWiderOnlyForTheAddressOfDebian() throws Exception {
    settings.put("synod.listen", "host1:7371");

    assertThat(chosen(true, "192.0.2.2", "127.0.0.1")).isEqualTo("127.0.0.1:7371");
    assertThat(chosen(true, "192.0.2.2", "127.0.1.1")).isEqualTo("0.0.0.0:7371");
  }

  @Test
  void membersOfOneMachineKeepTheirOwnLoopbackAddresses() throws Exception {
    assertThat(chosen(true, "127.0.0.12", "127.0.0.11")).isEqualTo("127.0.0.11:7371");
  }
}
