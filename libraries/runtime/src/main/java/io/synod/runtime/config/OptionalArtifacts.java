package io.synod.runtime.config;

import io.synod.api.plugin.Plugin;
import io.synod.runtime.config.text.SpellingHints;
import java.net.URL;
import java.security.CodeSource;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** The plugins of Synod that applications add themselves. */
final class OptionalArtifacts {
  private static final Map<String, String> ARTIFACTS = Map.of(
      "rocksdb", "synod-storage-rocksdb",
      "shm", "synod-transport-shm",
      "disk", "synod-storage-disk",
      "leased", "synod-storage-disk",
      "jdbc", "synod-storage-jdbc",
      "s3", "synod-storage-s3",
      "etcd", "synod-storage-etcd",
      "kubernetes", "synod-storage-kubernetes");

  private OptionalArtifacts() {}

  /**
   * What to do about a plugin that is not on the class path: add its dependency, or correct its
   * name. Empty if neither helps.
   */
  static String hint(String plugin, Collection<String> known) {
    String artifact = ARTIFACTS.get(plugin);
    return artifact == null ? SpellingHints.hint(plugin, known) + inFatJar()
        : "; add the dependency io.synod:" + artifact;
  }

  private static String inFatJar() {
    Optional<String> own = jarOf(OptionalArtifacts.class);
    return own.isPresent() && own.equals(jarOf(Plugin.class))
        ? "; if the plugin is in this fat jar, merge the files in META-INF/services when you pack"
            + " it (docs/embedding.md)" : "";
  }

  private static Optional<String> jarOf(Class<?> type) {
    return Optional.ofNullable(type.getProtectionDomain().getCodeSource())
        .map(CodeSource::getLocation).map(URL::getPath).filter(path -> path.endsWith(".jar"));
  }
}
