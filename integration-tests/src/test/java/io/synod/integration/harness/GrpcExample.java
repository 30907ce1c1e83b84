package io.synod.integration.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Installs the transport of {@code examples/grpc-transport} for the nodes in this JVM. */
public final class GrpcExample extends InstalledExample {
  /** The plugin and its libraries, for the class path of a process. */
  public static List<Path> files() throws IOException {
    Path target = Examples.root().resolve("examples/grpc-transport/target");
    try (Stream<Path> jars = Files.list(target.resolve("lib"))) {
      return Stream.concat(Stream.of(target.resolve("classes")), jars).toList();
    }
  }

  @Override
  List<Path> classPath() throws IOException {
    return files();
  }
}
