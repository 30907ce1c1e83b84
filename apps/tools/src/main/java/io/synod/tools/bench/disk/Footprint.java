package io.synod.tools.bench.disk;

import io.synod.commands.cli.CommandFailedException;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;

/** What a running server takes from its machine. A file with several names counts once. */
record Footprint(long diskBytes, int files, OptionalDouble residentMegabytes) {
  static Footprint of(ServerCluster cluster, int node) throws IOException {
    Map<Object, Long> sizes = new HashMap<>();
    Files.walkFileTree(cluster.data(node), new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes about) {
        sizes.put(Objects.requireNonNullElse(about.fileKey(), file), about.size());
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (failure instanceof NoSuchFileException) { // the server has just deleted it
          return FileVisitResult.CONTINUE;
        }
        throw failure;
      }
    });
    return new Footprint(sizes.values().stream().mapToLong(Long::longValue).sum(), sizes.size(),
        megabytes(cluster, node, "VmRSS:"));
  }

  /** That line of the process's status; empty on systems other than Linux. */
  static OptionalDouble megabytes(ServerCluster cluster, int node, String name) throws IOException {
    ServerProcess process = cluster.process(node);
    if (!process.isAlive() || process.err().contains("OutOfMemoryError")) {
      throw CommandFailedException.failed(ServerCluster.id(node) + " has failed: " + process.err());
    }
    Path status = Path.of("/proc", "" + process.pid(), "status");
    return !Files.exists(status) ? OptionalDouble.empty()
        : Files.readAllLines(status).stream().filter(line -> line.startsWith(name))
            .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1e6).max();
  }
}
