package io.synod.integration.harness;

import java.nio.file.Path;
import java.util.List;

/** Installs the plugins of {@code examples/third-party} for the nodes that a test starts. */
public final class ExamplePlugins extends InstalledExample {
  @Override
  List<Path> classPath() {
    return List.of(Path.of("../examples/third-party/target/classes"));
  }
}
