package io.synod.compatibility;

import static io.synod.compatibility.Site.result;
import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.format.LevelSettings;
import io.synod.api.host.GroupPlacement;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import io.synod.api.node.NodeStatus;
import io.synod.integration.harness.ExamplePlugins;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A host that starts with the directory of an earlier release. */
@Tag("slow")
class LevelOfHostsTest {
  private static final String OF_LEVEL_3 = "a43e2825";
  private static final String OF_LEVEL_4 = "16f201c7";
  private static final String NEXT_STEP = "synod upgrade finalize";

  @TempDir
  private Path directory;

  private static Host start(Path data, String key) throws Exception {
    return HostFixture.builder(data).set(LevelSettings.FINALIZE.key(), key).start();
  }

  private Host start(String release, String key) throws Exception {
    return start(Release.of(release).dataSet("host").unpack(directory.resolve(release)), key);
  }

  /** Of the cluster, of a new group, and of all other groups. */
  private static void assertLevel(Host host, int level) {
    result(host.create(GroupSpec.named("at-" + level)));
    assertThat(result(host.upgradeStatus()).level()).isEqualTo(level);
    eventually(() -> assertThat(result(host.overview()).groups())
        .map(group -> result(HostFixture.replica(host, group.info().id().name()).status()))
        .map(NodeStatus::logFormat).containsOnly(level));
  }

  private static byte[] backup(Host host, String group) throws IOException {
    try (InputStream backup = result(HostFixture.replica(host, group).backup())) {
      return backup.readAllBytes();
    }
  }

  static Stream<Arguments> levels() {
    return Stream.of(Arguments.of(OF_LEVEL_3, LevelSettings.DEFAULT, 4),
        Arguments.of(OF_LEVEL_3, LevelSettings.AUTO, Feature.HIGHEST_LEVEL),
        Arguments.of(OF_LEVEL_4, LevelSettings.DEFAULT, 4),
        Arguments.of(OF_LEVEL_4, LevelSettings.MANUAL, 4));
  }

  @ParameterizedTest
  @MethodSource("levels")
  void theKeySaysHowFarTheLevelRises(String release, String key, int level) throws Exception {
    try (Host host = start(release, key)) {
      assertLevel(host, level);
    }
  }

  @Test
  void groupsBelowTheHighestLevelQuiesceAndRiseWithoutARequest() throws Exception {
    try (Host host = start(OF_LEVEL_3, LevelSettings.MANUAL)) {
      assertLevel(host, 3);
      eventually(() -> assertThat(result(host.overview()).groups()).allMatch(GroupStatus::resting));
      assertThat(result(host.finalizeUpgrade()).isFinal()).isTrue();
      assertLevel(host, Feature.HIGHEST_LEVEL);
    }
  }

  @Test
  void aRequestThatNeedsAHigherLevelSaysSo() throws Exception {
    try (Host host = start(OF_LEVEL_3, LevelSettings.MANUAL)) {
      List<HostChange> changes = List.of(new HostChange.Create(GroupSpec.named("deleted")),
          new HostChange.Unpin("plain"), HostChange.Configure.of("plain").variant("paxos"));
      changes.forEach(change -> assertThatThrownBy(() -> result(host.change(change)))
          .hasMessageContainingAll("needs level 4", NEXT_STEP));
      result(host.finalizeUpgrade());
      changes.forEach(change -> eventually(() -> result(host.change(change))));
    }
  }

  @Test
  void anApplicationPlacesGroupsOnlyWhenHostsCannotGoBack() throws Exception {
    try (Host host = start("e2ad90da", LevelSettings.MANUAL)) {
      List<HostChange> changes = List.of(
          new HostChange.Create(GroupSpec.named("all").placement(GroupPlacement.EVERY_HOST)),
          new HostChange.SetPlacement("plain", GroupPlacement.MANUAL));
      changes.forEach(change -> assertThatThrownBy(() -> result(host.change(change)))
          .hasMessageContainingAll("needs level 7", NEXT_STEP));
      result(host.finalizeUpgrade());
      changes.forEach(change -> result(host.change(change)));
    }
  }

  @Test
  @ExtendWith(ExamplePlugins.class)
  void aGroupKeepsItsRegisterWhileHostsMayGoBack() throws Exception {
    try (Host host = start("16f201c7", LevelSettings.MANUAL)) {
      HostChange swap = HostChange.Configure.of("plain").variant("thrifty");
      assertThatThrownBy(() -> result(host.change(swap)))
          .hasMessageContainingAll("needs level 5", NEXT_STEP);
    }
  }

  @Test
  void aBackupOfANewClusterIsRestoredOnlyAtItsLevel() throws Exception {
    byte[] backup;
    try (Host host = start(directory.resolve("new"), LevelSettings.MANUAL)) {
      assertLevel(host, Feature.HIGHEST_LEVEL);
      backup = backup(host, "at-" + Feature.HIGHEST_LEVEL);
    }
    try (Host host = start(OF_LEVEL_4, LevelSettings.DEFAULT)) {
      GroupSpec group = GroupSpec.named("restored");
      assertThatThrownBy(() -> result(host.restore(group, new ByteArrayInputStream(backup))))
          .hasMessageContainingAll("needs level " + Feature.HIGHEST_LEVEL, NEXT_STEP);
      result(host.finalizeUpgrade());
      result(host.restore(group, new ByteArrayInputStream(backup)));
    }
  }
}
