package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.admin.embedded.EmbeddedAdmin;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Setting;
import io.synod.runtime.config.Catalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Development environments get each key with its type, meaning and values. */
class ConfigurationMetadataTest {
  private static final Path METADATA =
      Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
  private static final String PLUGINS_OF_SYNOD = "io\\.synod\\.(quorum|register|consensus|election"
      + "|broadcast|reconfig|storage|transport)\\..*";

  @Test
  void theMetadataHasAllKeys() throws Exception {
    List<Plugin> plugins = ServiceLoader.load(Plugin.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(plugin -> plugin.getClass().getName().matches(PLUGINS_OF_SYNOD)).toList();
    assertThat(plugins).as("add the missing plugins to the pom.xml of this module")
        .extracting(plugin -> plugin.getClass().getName()).containsAll(ofThisProject());
    List<Setting<?>> more = new ArrayList<>(new EmbeddedAdmin().settings());
    more.add(SynodProperties.BUNDLE);
    String expected = json(List.copyOf(Catalog.of(plugins, more).keys().values()));
    if (Boolean.getBoolean("renew")) {
      Files.writeString(METADATA, expected);
    }
    assertThat(Files.readString(METADATA)).as("renew it: run this test with -Drenew=true")
        .isEqualTo(expected);
  }

  /** The classes of all storages and transports, also of those that are no dependency here. */
  private static List<String> ofThisProject() throws IOException {
    List<String> classes = new ArrayList<>();
    for (String slot : List.of("../../storage-plugins", "../../transport-plugins")) {
      // The pipeline is code that several modules share, and no plugin.
      try (var modules = Files.newDirectoryStream(Path.of(slot),
          module -> Files.isDirectory(module) && !module.endsWith("pipeline"))) {
        for (Path module : modules) {
          classes.addAll(Files.readAllLines(module.resolve(
              "src/main/resources/META-INF/services").resolve(Plugin.class.getName())));
        }
      }
    }
    return classes;
  }

  private static String json(List<Setting<?>> settings) {
    String properties = settings.stream().map(setting ->
        "    {\"name\": " + text(setting.key()) + ", \"type\": " + text(type(setting))
            + ",\n     \"description\": " + text(setting.meaning())
            + defaultValue(Catalog.defaultText(setting)) + "}").collect(Collectors.joining(",\n"));
    String hints = settings.stream().filter(setting -> setting.range().contains(" | "))
        .map(setting -> "    {\"name\": " + text(setting.key()) + ", \"values\": ["
            + Stream.of(setting.range().split(" \\| ")).map(value -> "{\"value\": " + text(value)
                + "}").collect(Collectors.joining(", ")) + "]}").collect(Collectors.joining(",\n"));
    return "{\n  \"properties\": [\n" + properties + "\n  ],\n  \"hints\": [\n" + hints
        + "\n  ]\n}\n";
  }

  private static String defaultValue(String value) {
    return value.isEmpty() ? "" : ", \"defaultValue\": " + text(value);
  }

  private static String type(Setting<?> setting) {
    return (setting.type() == Duration.class || setting.type() == Boolean.class
        || setting.type() == Integer.class ? setting.type() : String.class).getName();
  }

  private static String text(String value) {
    return "\"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }
}
