package io.synod.runtime.config;

import io.synod.runtime.config.text.SpellingHints;
import java.util.Collection;
import java.util.Map;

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
  /** See {@code apps/packaging/build-packages}. */
  private static final String NOT_IN_PACKAGES = "rocksdb";

  private OptionalArtifacts() {}

  /**
   * What to do about a plugin that is not on the class path: add its dependency, or correct its
   * name. Empty if neither helps.
   */
  static String hint(String plugin, Collection<String> known) {
    String artifact = ARTIFACTS.get(plugin);
    return artifact == null ? SpellingHints.hint(plugin, known)
        : "; add the dependency io.synod:" + artifact + (plugin.equals(NOT_IN_PACKAGES)
            ? ", or, for an installed server, unpack the archive synod_plugins" : "");
  }
}
