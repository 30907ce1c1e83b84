package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.runtime.Synod;
import io.synod.runtime.config.InvalidConfigurationException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** What a release has stored opens, whole, in this one. */
@Tag("slow")
class StoredDataTest {
  @TestFactory
  Stream<DynamicTest> theDataOfEveryReleaseOpens(@TempDir Path directory) {
    return Release.all().stream().flatMap(release -> Fixture.all().stream()
        .filter(fixture -> release.dataSet(fixture.name()).exists())
        .map(fixture -> dynamicTest(release + " " + fixture.name(), () -> {
          DataSet data = release.dataSet(fixture.name());
          try {
            fixture.check(data.unpack(directory.resolve(release + data.name())), data.expected());
          } catch (Exception | AssertionError e) {
            // Surefire reports a dynamic test only by its number.
            throw new AssertionError("data set " + data.name() + " of " + release + ": " + e, e);
          }
        })));
  }

  @Test
  void noDataSetOfTheNewestReleaseIsLeftUnread() throws IOException {
    try (Stream<Path> files = Files.list(Release.newest().directory().resolve("data"))) {
      assertThat(files.map(file -> file.getFileName().toString().replaceFirst("\\..*", "")))
          .isNotEmpty().isSubsetOf(Fixture.all().stream().map(Fixture::name).toList());
    }
  }

  @Test
  void theNextReleaseGetsDataOfEveryStorageAndPassiveAcceptor() throws Exception {
    assertThat(builtIn(Slot.STORAGE).filter(plugin -> ((Plugins.StoragePlugin) plugin).durable()))
        .isNotEmpty().allSatisfy(
            plugin -> assertThat(Fixture.all()).contains(new StorageFixture(plugin.name())));
    assertThat(builtIn(Slot.PASSIVE).map(Plugin::name)).isNotEmpty().isSubsetOf(
        AcceptorFixture.all().stream().map(one -> URI.create(one.address()).getScheme()).toList());
  }

  private static Stream<Plugin> builtIn(Slot slot) throws InvalidConfigurationException {
    return Synod.catalog().options(slot).values().stream()
        .filter(plugin -> plugin.getClass().getName().startsWith("io.synod.storage."));
  }
}
