package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.inject.ProvisionException;
import io.synod.api.transport.TransportException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailedStartTest extends OwnNodes {
  @ParameterizedTest(name = "host: {0}")
  @ValueSource(booleans = {false, true})
  void noFileIsWrittenIfThePortIsTaken(boolean isHost) throws Exception {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Map<String, String> keys = new HashMap<>(keys());
      keys.put("synod.transport", "netty");
      keys.put("synod.members", "n1@localhost:" + other.getLocalPort());
      HostBuilder host = Synod.host().machines(group -> new CountingMachine());
      NodeBuilder node = builder();
      keys.forEach(host::set);
      keys.forEach(node::set);

      assertThatThrownBy(isHost ? host::start : node::start)
          .isInstanceOf(TransportException.class).hasMessageContaining("in use");
      assertThat(directory).isEmptyDirectory();
    }
  }

  @ParameterizedTest(name = "existing store: {0}")
  @ValueSource(booleans = {false, true})
  void anInterruptedStartSaysSoAndCanBeRepeated(boolean exists) throws Exception {
    if (exists) {
      takesACommand(builder());
    }
    Thread.currentThread().interrupt();
    Throwable failure = catchThrowable(builder()::start);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure).hasMessageContaining("was interrupted").message().doesNotContain("disk");
    takesACommand(builder());
  }

  @Test
  void aMissingMethodOfALibraryNamesItsJarAndTheVersionThatIsNeeded() {
    assertThatThrownBy(() -> StartFailures.explained(() -> {
      throw new ProvisionException("no plugin", new NoSuchMethodError(
          "'java.util.Map com.google.common.collect.ImmutableMap$Builder.buildOrThrow()'"));
    })).hasMessageMatching("Synod .* com.google.guava:guava of .*/guava-.*\\.jar.*")
        .hasMessageContainingAll("<artifactId>guava</artifactId>", "-jre</version>", "Gradle");
  }
}
