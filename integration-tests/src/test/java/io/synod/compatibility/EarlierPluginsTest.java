package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A jar that was built with release a82f4a2, whose plugins do not fit this release. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EarlierPluginsTest {
  private Path jar;
  private URLClassLoader loader;
  private Catalog catalog;

  @BeforeAll
  void install(@TempDir Path directory) throws Exception {
    jar = Files.copy(EarlierProgramsTest.PROGRAMS.resolve("other-plugins.jar"),
        directory.resolve("old plugins+.jar"));
    loader = loader(jar);
    catalog = Catalog.discover(loader, List.of());
  }

  @AfterAll
  void close() throws IOException {
    loader.close();
  }

  @ParameterizedTest
  @EnumSource
  void aNodeThatChoosesOneIsRefusedWithTheNameOfTheJar(Slot slot) {
    Map<String, String> choice = slot.isChosen() ? Map.of(slot.key(), "old")
        : Map.of("synod.members", "n1@127.0.0.1:1,p1@old://host/name");

    assertThat(catchThrowableOfType(InvalidConfigurationException.class, () -> resolve(choice))
        .errors()).anyMatch(error -> error.contains(jar + " was built for another release"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = ' ', value = {
      "OldTransport 'uses io.synod.api.plugin.Plugins$Local, which'",
      "OldReconfig 'uses io.synod.api.reconfig.Authority, which'",
      "OldQuorum 'uses io.synod.api.register.LocalAcceptor$DecisionListener, which'",
      "Helper 'uses io.synod.api.message.RegisterMessage$Promise.founding, which'",
      "Link 'does not implement ClientLink.waiting'"})
  void everyKindOfMismatchIsFoundBeforeThePluginRuns(String type, String mismatch) {
    assertThat(catalog.leftOut()).anyMatch(line -> line.contains("$" + type + " " + mismatch));
  }

  @Test
  void aNodeThatChoosesNoneIsOnlyWarnedAndMayKeepTheirKeys() throws Exception {
    assertThat(resolve(Map.of("example.old.fast", "true")).warnings())
        .hasSize(Slot.values().length).allMatch(warning -> warning.contains(jar.toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "src/test/programs/a82f4a2/plugins.jar", "../examples/third-party/target/classes"})
  void thePluginsOfTheOldAndTheCurrentExampleFit(Path plugins) throws IOException {
    try (URLClassLoader example = loader(plugins)) {
      InstalledPlugins installed = InstalledPlugins.find(example);

      assertThat(installed.problems()).isEmpty();
      assertThat(installed.usable()).extracting(Plugin::name).contains("highest", "plain-files");
    }
  }

  @Test
  void aPluginThatFailsForAnotherReasonIsAnError(@TempDir Path broken) throws IOException {
    Files.writeString(Files.createDirectories(broken.resolve("META-INF/services"))
        .resolve(Plugin.class.getName()), "com.example.Misspelt # a comment\n");

    try (URLClassLoader both = loader(jar, broken)) {
      assertThatThrownBy(() -> Catalog.discover(both, List.of()))
          .hasMessageContaining("cannot be loaded: com.example.Misspelt in " + broken)
          .hasMessageNotContaining("another release");
    }
  }

  private NodeConfig resolve(Map<String, String> more) throws InvalidConfigurationException {
    Map<String, String> keys = new HashMap<>(
        Map.of("synod.node", "n1", "synod.members", "n1@127.0.0.1:1", "synod.data", "unused"));
    keys.putAll(more);
    return NodeConfig.resolve(catalog, new ConfigurationInputs(Optional.empty(), keys, Map.of()));
  }

  private URLClassLoader loader(Path... paths) throws IOException {
    URL[] urls = new URL[paths.length];
    for (int i = 0; i < paths.length; i++) {
      urls[i] = paths[i].toUri().toURL();
    }
    return new URLClassLoader(urls, getClass().getClassLoader());
  }
}
