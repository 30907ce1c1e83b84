package io.synod.examples.embedding;

import io.synod.api.abd.AbdNode;
import io.synod.runtime.Synod;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads two gauges as of one moment, without consensus. One node counts the parcels that were
 * received, and another those that were shipped. Two separate reads could show more shipped than
 * received; a snapshot never does. Run it with {@code examples/run Gauges}.
 */
public final class Gauges {
  private Gauges() {}

  /** Runs three nodes in a temporary directory. */
  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createTempDirectory("gauges");
    try {
      run(directory, System.out::println);
    } finally {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  static void run(Path directory, Consumer<String> out) throws Exception {
    try (AbdNode entrance = start("n1", directory);
        AbdNode exit = start("n2", directory);
        AbdNode dashboard = start("n3", directory)) {
      AtomicBoolean open = new AtomicBoolean(true);
      CompletableFuture<Void> work = CompletableFuture.runAsync(() -> {
        for (long parcel = 1; open.get(); parcel++) {
          byte[] count = ByteBuffer.allocate(Long.BYTES).putLong(parcel).array();
          entrance.write("received", count).toCompletableFuture().join();
          exit.write("shipped", count).toCompletableFuture().join();
        }
      });
      int lines = 0;
      while (lines < 5 && !work.isDone()) {
        Map<String, byte[]> gauges =
            dashboard.snapshot(List.of("received", "shipped")).toCompletableFuture().get();
        long received = number(gauges.get("received"));
        long shipped = number(gauges.get("shipped"));
        if (received >= 10L * (lines + 1)) {
          out.accept("received " + received + ", shipped " + shipped + ", in the house "
              + (received - shipped));
          lines++;
        }
      }
      open.set(false);
      work.get();
    }
  }

  /** A snapshot lacks a register that was never written. */
  private static long number(byte[] value) {
    return value == null ? 0 : ByteBuffer.wrap(value).getLong();
  }

  private static AbdNode start(String id, Path directory) throws Exception {
    return Synod.node().set("synod.variant", "abd").set("synod.cluster", "gauges")
        .set("synod.node", id).set("synod.transport", "local")
        .set("synod.members", "n1@localhost:1,n2@localhost:2,n3@localhost:3")
        .set("synod.data", directory.resolve(id).toString()).startRegisters();
  }
}
