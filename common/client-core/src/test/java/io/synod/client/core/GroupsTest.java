package io.synod.client.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.KeyHash;
import io.synod.api.message.ClientMessage;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.client.core.ScriptedHosts.Applied;
import io.synod.client.core.ScriptedHosts.Received;
import io.synod.client.core.ScriptedHosts.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupsTest {
  private static final Duration MOMENT = Duration.ofMillis(200);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private ScriptedHosts hosts = new ScriptedHosts(Settings.DEFAULTS, "a:1");

  private void submitToAll(int groups) {
    List<CompletableFuture<Outcome>> outcomes =
        IntStream.range(0, groups).mapToObj(i -> hosts.submit("g" + i)).toList();
    hosts.pass(MOMENT);
    assertThat(outcomes).allMatch(outcome -> outcome.getNow(null) instanceof Outcome.Applied);
  }

  @Test
  void idleGroupsSendNothingAndKeepTheirChannelAndSession() {
    hosts.views = (host, group) -> new View(
        1, List.of(ScriptedHosts.ALL.get(Math.floorMod(group.hashCode(), 3))));
    submitToAll(1_000);
    assertThat(hosts.links).extracting(link -> link.host)
        .containsExactlyInAnyOrderElementsOf(ScriptedHosts.ALL);
    hosts.received.clear();
    hosts.pass(MINUTE);
    assertThat(hosts.received).hasSizeBetween(3 * 59, 3 * 61)
        .allMatch(each -> each.message() instanceof ClientMessage.Ping);
    hosts.received.clear();
    submitToAll(1_000);
    assertThat(hosts.received).filteredOn(each -> each.message() instanceof ClientMessage.InChannel)
        .hasSize(1_000).allMatch(each -> each.message().content() instanceof ClientMessage.Submit);
    assertThat(hosts.log).isEmpty();
  }

  @Test
  void aGroupLeavesItsPreferredHostOnlyWhileThatIsDown() {
    hosts.views = (host, group) -> new View(1, List.of("b:1", "a:1"));
    submitToAll(1);
    hosts.kill("b:1");
    submitToAll(1);
    hosts.down.clear();
    hosts.pass(MINUTE);
    submitToAll(1); // finds it in the background
    submitToAll(1);
    assertThat(hosts.applied).extracting(Applied::host).containsExactly("b:1", "a:1", "a:1", "b:1");
  }

  @Test
  void aCommandThatWasSentToADeletedGroupNeverReachesItsSuccessor() {
    hosts.ignored = ClientMessage.Submit.class::isInstance;
    CompletableFuture<Outcome> old = hosts.submit("g");
    hosts.pass(MOMENT);
    hosts.ignored = message -> false;
    hosts.views = (host, group) -> new View(7, ScriptedHosts.ALL);
    hosts.kill("a:1");
    assertThat(hosts.soon("g")).isInstanceOf(Outcome.Applied.class);
    assertThat(old.getNow(null)).isInstanceOf(Outcome.Indeterminate.class)
        .asString().contains("deleted and created again");
    assertThat(hosts.applied).containsExactly(new Applied("b:1", 7, 2));
  }

  @Test
  void aHostThatStillHasAnEarlierGenerationIsNotUsed() {
    hosts.views = (host, group) -> new View(host.equals("b:1") ? 1 : 7, ScriptedHosts.ALL);
    hosts.ignored = ClientMessage.Submit.class::isInstance;
    CompletableFuture<Outcome> outcome = hosts.submit("g");
    hosts.pass(MOMENT);
    hosts.ignored = message -> false;
    hosts.kill("a:1");
    hosts.pass(MOMENT);
    assertThat(outcome.getNow(null)).isInstanceOf(Outcome.Applied.class);
    assertThat(hosts.applied).containsExactly(new Applied("c:1", 7, 1));
  }

  @Test
  void theAnswerThatThereIsNoGroupCountsOnlyForEarlierRequests() {
    List<CompletableFuture<Outcome>> later = new ArrayList<>();
    hosts.views = (host, group) -> new View(0, List.of());
    hosts.ignored = message -> {
      if (message instanceof ClientMessage.OpenChannel && later.isEmpty()) {
        later.add(hosts.submit("g"));
      }
      return false;
    };
    hosts.afterOpen = () -> hosts.views = (host, group) -> new View(1, ScriptedHosts.ALL);
    assertThat(hosts.soon("g")).isInstanceOf(Outcome.Rejected.class);
    assertThat(later.get(0).getNow(null)).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void aSingleNodeGetsOnlyWhatAnEarlierReleaseCanRead() {
    hosts.nodes.add("a:1");
    assertThat(hosts.soon("g")).isInstanceOf(Outcome.Rejected.class)
        .asString().contains("a:1 is a single node");
    hosts.pass(MINUTE);
    assertThat(hosts.received).containsExactly(
        new Received("a:1", new ClientMessage.Ping(ClientMessage.Ping.GREETING)));
  }

  @Test
  void aClientThatMayNotLearnFindsTheGroupAmongItsOwnAddresses() {
    hosts = new ScriptedHosts(
        Settings.DEFAULTS.with(CoreSettings.LEARN_MEMBERS, false), "a:1", "c:1");
    hosts.views = (host, group) -> new View(1, List.of("b:1", "c:1"));
    submitToAll(20);
    assertThat(hosts.received).extracting(Received::host).containsOnly("a:1", "c:1");
  }

  @Test
  void anIdleClientStaysInTouchWhenItsHostStops() {
    submitToAll(1);
    hosts.kill("a:1");
    hosts.pass(MINUTE);
    assertThat(hosts.links).hasSize(1);
  }

  @Test
  void manyGroupsWithoutAHostEndWithTheReasonAndLogOneLine() {
    hosts.kill("a:1");
    List<CompletableFuture<Outcome>> outcomes =
        IntStream.range(0, 50).mapToObj(i -> hosts.submit("g" + i)).toList();
    hosts.pass(Duration.ofSeconds(11));
    assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome.getNow(null))
        .isInstanceOf(Outcome.Rejected.class).asString().contains("a:1: refused"));
    assertThat(hosts.log).hasSize(1);
  }

  @Test
  void keysAreHashedWithTheCrc32OfZlib() {
    KeyHash hash = new KeyHash(IntStream.range(0, 1_000).mapToObj(i -> "g" + i).toList());
    assertThat(hash.groupOf("123456789")).isEqualTo("g" + 0xCBF43926L % 1_000);
    assertThat(hash.groupOf(new byte[0])).isEqualTo("g0");
  }
}
