package io.synod.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.effect.EventLog;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.host.directory.Entries;
import io.synod.host.directory.HostEntry;
import io.synod.host.replica.Liveness;
import io.synod.testkit.fake.LayerHarness;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A host that has just started, and that n2 takes for a second process with its name. */
class HostNamesTest {
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);
  private static final Liveness SILENT =
      new Liveness(Map.of(LayerHarness.N2, new Liveness.Down()), Map.of());

  private final LayerHarness time = new LayerHarness();
  private Optional<NameClash> clash = Optional.of(NameClash.OWN_NAME);
  private HostNames names;

  @BeforeEach
  void beRefused() {
    Class<HostContext.Environment> type = HostContext.Environment.class;
    Object network = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        (self, method, arguments) -> method.getName().equals("idleTimeout") ? IDLE_TIMEOUT : clash);
    HostEntry.Profile profile = new HostEntry.Profile(LayerHarness.N1, 1,
        new PeerAddress("localhost", 1), "zone", 300, new TreeMap<>());
    names = new HostNames(new HostContext(profile, new TreeMap<>(), null, time, time, null,
        EventLog.NONE, Settings.DEFAULTS, type.cast(network)), new Entries());
    names.check(SILENT, false);
  }

  @Test
  void theRefusalOfAFailedPeerEndsWhenTheHostHasJoined() {
    clash = Optional.empty();
    names.check(SILENT, false);
    assertThat(names.problem()).isPresent();

    names.check(SILENT, true);
    assertThat(names.problem()).isEmpty();
  }

  @Test
  void itStopsOnlyWhenTheConnectionOfItsLastRunMustHaveEnded() {
    time.advance(IDLE_TIMEOUT.toMillis() + 1);
    names.check(SILENT, false);

    time.advance(IDLE_TIMEOUT.toMillis());
    assertThatThrownBy(() -> names.check(SILENT, false)).isInstanceOf(HostStoppedException.class);
  }
}
