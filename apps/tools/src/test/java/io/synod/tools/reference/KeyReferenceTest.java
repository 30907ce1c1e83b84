package io.synod.tools.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.plugin.Setting;
import io.synod.runtime.config.text.SettingText;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class KeyReferenceTest {
  @Test
  void aFileWithTheDocumentedDefaultMeansTheDefault() {
    assertThat(KeyReference.settings()).isNotEmpty().allSatisfy(setting -> {
      Object read = SettingText.parse(setting, KeyValues.byDefault(setting));
      assertThat(read).as(setting.key()).isEqualTo(setting.defaultValue());
    });
  }

  @Test
  void aRangeHasUnitsAndOnlyTheBoundsThatOneCanMeet() {
    assertThat(KeyValues.range(Setting.bytes("k", 1L << 20, 1, 8L << 20, ""))).isEqualTo("1 to 8M");
    assertThat(KeyValues.range(Setting.bytes("k", 1L << 30, 1024, 1L << 50, "")))
        .isEqualTo("from 1K");
    assertThat(KeyValues.range(Setting.duration(
        "k", Duration.ZERO, Duration.ZERO, Duration.ofDays(30), ""))).isEmpty();
  }

  @Test
  void aKeyWithoutATopicIsRefused() {
    assertThat(KeyTopic.of("synod.election.new")).isEqualTo(KeyTopic.ELECTION);
    assertThatThrownBy(() -> KeyTopic.of("synod.electricity"))
        .hasMessageContaining("synod.electricity has no topic");
  }
}
