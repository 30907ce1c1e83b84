package io.synod.node.plugin;

import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static io.synod.testkit.fake.LayerHarness.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.effect.PluginMessages;
import io.synod.api.effect.PluginRecords;
import io.synod.api.format.Formats;
import io.synod.api.message.PluginMessage;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.LayerHarness;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PluginHostTest {
  private final LayerHarness harness = new LayerHarness();
  private final PluginHost host = new PluginHost();
  private final List<String> received = new ArrayList<>();
  private final List<NodeId> readers = new ArrayList<>(List.of(N2));
  private final PluginMessages messages =
      host.messages("zones", (from, message) -> received.add(from + " " + text(message)));
  private final PluginRecords records = host.records("zones");

  private void start(PluginHost started) {
    started.start(harness.context(Settings.DEFAULTS),
        Formats.ofPeers((peer, feature) -> readers.contains(peer)), bytes -> {});
  }

  private List<String> sent() {
    return harness.takeSent().stream()
        .map(each -> each.to() + " " + text(((PluginMessage) each.message()).bytes())).toList();
  }

  private PluginHost restarted() {
    PluginHost next = new PluginHost();
    harness.takePersisted().forEach(next::recover);
    start(next);
    return next;
  }

  @Test
  void aMessageWaitsUntilItsReceiverIsKnownToReadIt() {
    start(host);
    messages.sendNow(N3, bytes("too old"));
    harness.advance(3_001);
    messages.sendAfterSync(N3, bytes("east"));
    messages.sendNow(N2, bytes("west"));
    host.formatKnown(N3);
    assertThat(sent()).containsExactly("n2 west");
    readers.add(N3);
    host.formatKnown(N3);
    List<LayerHarness.Sent> late = harness.takeSent();
    assertThat(late).singleElement()
        .matches(each -> text(((PluginMessage) each.message()).bytes()).equals("east"));
    assertThat(harness.waitForDisk(late)).isTrue();
  }

  @Test
  void onlyALimitedNumberOfBytesWaits() {
    start(host);
    for (int i = 0; i < 10; i++) {
      messages.sendNow(N3, new byte[PluginMessages.MAX_BYTES]);
    }
    readers.add(N3);
    host.formatKnown(N3);
    assertThat(harness.takeSent()).hasSize(4);
  }

  @Test
  void messagesOfUnknownPluginsCauseOneWarningForEachOfAFewNames() {
    start(host);
    host.onMessage(N2, new PluginMessage("racks", bytes("1")));
    host.onMessage(N3, new PluginMessage("racks", bytes("2")));
    assertThat(harness.notes()).singleElement().asString().contains("n2", "'racks'", "dropped");
    for (int i = 0; i < 100; i++) {
      host.onMessage(N2, new PluginMessage("p" + i, bytes("")));
    }
    assertThat(harness.notes()).hasSize(32);
    assertThat(received).isEmpty();
  }

  @Test
  void aReceiverThatThrowsAffectsNoOtherAndDoesNotFillTheLog() {
    host.messages("racks", (from, message) -> ByteBuffer.wrap(message).getLong());
    start(host);
    for (int i = 0; i < 100; i++) {
      host.onMessage(N2, new PluginMessage("racks", bytes("short")));
    }
    host.onMessage(N2, new PluginMessage("zones", bytes("east")));
    assertThat(received).containsExactly("n2 east");
    assertThat(harness.notes()).hasSize(7).first().asString()
        .contains("n2", "'racks'", "BufferUnderflowException");
  }

  @Test
  void pluginsCannotChangeWhatTheyHaveSentOrStored() {
    start(host);
    byte[] value = bytes("east");
    messages.sendNow(N2, value);
    records.put("n2", value);
    value[0] = 'v';
    records.get("n2").orElseThrow()[1] = 'x';
    assertThat(sent()).containsExactly("n2 east");
    assertThat(records.get("n2")).contains(bytes("east"));
  }

  @Test
  void theLastValuesOfEachPluginSurviveARestart() {
    start(host);
    records.put("n2", bytes("east"));
    records.put("n2", bytes(""));
    records.put("n3", bytes("west"));
    records.remove("n3");
    host.records("racks").put("n2", bytes("7"));
    PluginHost next = restarted();
    assertThat(next.records("zones").keys()).containsExactly("n2");
    assertThat(next.records("zones").get("n2")).contains(bytes(""));
    assertThat(next.records("racks").get("n2")).contains(bytes("7"));
  }

  @Test
  void aCheckpointIsFollowedByTheCurrentValuesOfUnusedPluginsToo() {
    start(host);
    records.put("n2", bytes("east"));
    records.put("n3", bytes("west"));
    records.remove("n3");
    restarted().checkpointed();
    assertThat(restarted().records("zones").keys()).containsExactly("n2");
  }

  @Test
  void aChangeThatChangesNothingIsNotWritten() {
    start(host);
    records.put("n2", bytes("east"));
    records.put("n2", bytes("east"));
    records.remove("n3");
    assertThat(harness.takePersisted()).hasSize(1);
  }

  @Test
  void theLimitCountsTheCurrentKeysAndValues() {
    start(host);
    records.put("a", new byte[PluginRecords.MAX_BYTES - 2]);
    records.put("a", new byte[PluginRecords.MAX_BYTES - 1]);
    assertThatThrownBy(() -> records.put("b", new byte[0])).hasMessageContainingAll(
        "'zones'", "262145 bytes", "limit is 262144");
    assertThat(records.keys()).containsExactly("a");
    records.remove("a");
    records.put("b", new byte[PluginRecords.MAX_BYTES - 1]);
    assertThatThrownBy(() -> messages.sendNow(N2, new byte[PluginMessages.MAX_BYTES + 1]))
        .hasMessageContaining("limit is 65536");
  }

  @Test
  void mistakesOfAPluginAreNamed() {
    assertThatThrownBy(() -> messages.sendNow(N2, bytes(""))).hasMessageContaining("start()");
    assertThatThrownBy(() -> records.get("n2")).hasMessageContaining("start()");
    assertThatThrownBy(() -> host.messages("zones", (from, message) -> {}))
        .hasMessageContaining("already");
    assertThatThrownBy(() -> host.records("two words")).hasMessageContaining("letters");
    assertThatThrownBy(() -> harness.context(Settings.DEFAULTS).records("zones"))
        .hasMessageContaining("forward plugins()");
    start(host);
    for (String key : List.of("", "ü".repeat(128), String.valueOf(Character.MIN_SURROGATE))) {
      assertThatThrownBy(() -> records.put(key, bytes("x"))).hasMessageContaining("1 to 255 bytes");
    }
  }
}
