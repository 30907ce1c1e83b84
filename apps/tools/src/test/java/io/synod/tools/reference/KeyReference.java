package io.synod.tools.reference;

import io.synod.api.plugin.Setting;
import io.synod.client.ClientSettings;
import io.synod.commands.node.ConfigCommand;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.config.Catalog;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The generated part of docs/configuration.md. */
final class KeyReference {
  private KeyReference() {}

  /** The keys of a server with all plugins, and those of the Java client. */
  static List<Setting<?>> settings() {
    return Stream.concat(
        ConfigurationLoader.catalog().keys().values().stream(), ClientSettings.all().stream())
        .toList();
  }

  static Markdown markdown() {
    List<Setting<?>> settings = settings();
    Catalog catalog = ConfigurationLoader.catalog();
    Markdown page = new Markdown();
    for (KeyTopic topic : KeyTopic.values()) {
      page.heading(3, topic.heading);
      if (!topic.introduction.isEmpty()) {
        page.paragraph(topic.introduction);
      }
      page.table(List.of("key", "default", "range", "scope", "meaning"), settings.stream()
          .filter(setting -> KeyTopic.of(setting.key()) == topic)
          .sorted(Comparator.<Setting<?>>comparingInt(setting -> topic.position(setting.key()))
              .thenComparingInt(setting -> setting.key().split("\\.").length))
          .map(setting -> row(setting, catalog)).toList());
    }
    return page;
  }

  private static List<String> row(Setting<?> setting, Catalog catalog) {
    String key = Markdown.code(setting.key());
    String byDefault = KeyValues.byDefault(setting);
    return List.of(ConfigCommand.isCommon(setting) ? "**" + key + "**" : key,
        byDefault.isEmpty() ? "" : Markdown.code(byDefault), KeyValues.range(setting),
        ConfigCommand.scope(setting, catalog), Markdown.plain(setting.meaning()));
  }
}
