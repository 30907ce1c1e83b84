package io.synod.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.synod.runtime.Synod;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A configuration file of a server, read with an environment of its own. */
record SavedFile(Path path, Map<String, String> environment) {
  private static final Catalog CATALOG = catalog();

  static SavedFile of(Path path, byte[] content) throws IOException {
    return new SavedFile(Files.write(path, content), new HashMap<>(Map.of("HOME", "/srv/anna")));
  }

  /** These lines, in which ¶ is a line break, after the required keys that they lack. */
  static SavedFile of(Path directory, String format, String lines) throws IOException {
    Map<String, String> required = new LinkedHashMap<>();
    required.put("node", "n1");
    required.put("members", "n1@127.0.0.1:7371");
    required.put("data", "data/n1");
    required.keySet().removeIf(key -> lines.matches("(?s).*\\b" + key + "\"? ?[=:].*"));
    StringBuilder text = new StringBuilder(format.equals("json") ? "{" : "");
    required.forEach((key, value) -> text.append(
        (format.equals("json") ? "\"synod.%s\": \"%s\",\n" : "synod.%s: %s\n")
            .formatted(key, value)));
    text.append(lines.replace('¶', '\n')).append(format.equals("json") ? "\n}\n" : "\n");
    return of(directory.resolve("c." + format), text.toString().getBytes(StandardCharsets.UTF_8));
  }

  SavedFile with(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  NodeConfig read() throws InvalidConfigurationException {
    return NodeConfig.resolve(
        CATALOG, new ConfigurationInputs(Optional.of(path), Map.of(), environment));
  }

  String value(String key) throws InvalidConfigurationException {
    return read().values().stream().filter(value -> value.setting().key().equals(key))
        .findFirst().orElseThrow().text();
  }

  String refusal() {
    Exception refused = catchThrowableOfType(InvalidConfigurationException.class, this::read);
    assertThat(refused).as("the refusal").isNotNull();
    return refused.getMessage().replace(path.getParent() + "/", "");
  }

  private static Catalog catalog() {
    try {
      return Synod.catalog(ServerSettings.all());
    } catch (InvalidConfigurationException e) {
      throw new IllegalStateException(e);
    }
  }
}
