package io.synod.integration.harness;

import java.nio.file.Path;
import java.util.List;

/** Installs the storage of {@code examples/sqlite-storage} for the nodes in this JVM. */
public final class SqliteExample extends InstalledExample {
  /** The plugin and its driver, for the class path of a process. */
  public static List<Path> files() {
    Examples.assumeJars();
    Path target = Examples.root().resolve("examples/sqlite-storage/target");
    return List.of(target.resolve("classes"), target.resolve("sqlite-jdbc.jar"));
  }

  @Override
  List<Path> classPath() {
    return files();
  }
}
