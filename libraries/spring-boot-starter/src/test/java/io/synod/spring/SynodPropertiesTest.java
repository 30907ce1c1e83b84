package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.runtime.Synod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.FileSystemResource;

/** Values that the YAML reader of Spring takes for numbers or flags. */
class SynodPropertiesTest {
  private final StandardEnvironment environment = new StandardEnvironment();
  private final List<String> warnings = new ArrayList<>();
  @TempDir
  private Path directory;

  private Map<String, String> read(String... lines) throws Exception {
    Path file = Files.write(directory.resolve("application.yaml"), List.of(lines));
    new YamlPropertySourceLoader().load("yaml", new FileSystemResource(file))
        .forEach(environment.getPropertySources()::addLast);
    ConfigurationPropertySources.attach(environment);
    return SynodProperties.of(environment, Synod.catalog().keys(), warnings::add);
  }

  @ParameterizedTest
  @ValueSource(strings = {"012345", "4829105e7731", "0x1F", "1_000", "1.10", "yes", "12:30"})
  void aTextIsTakenAsItIsWritten(String text) throws Exception {
    assertThat(read("other: 1", "---", "synod:", "  own: {size: 7, token: " + text + "}",
        "  master.password: " + text + " # a comment"))
        .containsEntry("synod.master.password", text).containsEntry("synod.own.token", text);
    assertThat(warnings).isEmpty();
  }

  @Test
  void aPropertyOfTheRelocatedNettyIsNoKey() throws Exception {
    environment.getPropertySources().addFirst(
        new MapPropertySource("flags", Map.of("synod.shaded.io.netty.native.workdir", "native")));
    assertThat(read("synod.node: n1")).containsOnlyKeys("synod.node");
  }

  @Test
  void anEarlierSourceStillWins() throws Exception {
    environment.getPropertySources()
        .addFirst(new MapPropertySource("arguments", Map.of("synod.master.password", 7)));
    assertThat(read("synod.master.password: 012345")).containsEntry("synod.master.password", "7");
  }

  @Test
  void namesOfStoresAndNumbersKeepTheirMeaning() throws Exception {
    assertThat(read("synod.cluster: no", "synod.node: 1", "synod.broadcast.window: 010"))
        .containsOnly(Map.entry("synod.cluster", "false"), Map.entry("synod.node", "1"),
            Map.entry("synod.broadcast.window", "8"));
    assertThat(warnings).singleElement().asString()
        .contains("application.yaml", "1:16", "synod.cluster: Spring reads 'no' as 'false'");
  }
}
