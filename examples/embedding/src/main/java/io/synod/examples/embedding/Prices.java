package io.synod.examples.embedding;

import io.synod.api.node.Node;
import io.synod.runtime.Synod;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.blocks.ReplicatedMap;
import io.synod.typed.cache.LeaseClient;
import io.synod.typed.cache.Leases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A till reads a price from its own memory, and still sees each change at once. */
public record Prices(ReplicatedMap<Long> map, Leases leases)
    implements ReplicatedMap.In<Long>, Leases.In {
  public static final Types<Prices> TYPES =
      Types.of(1, Prices.class).addAll(100, ReplicatedMap.TYPES).addAll(200, Leases.TYPES);

  private static final int READS = 1_000_000;

  /** Runs three nodes in this process. */
  public static void main(String[] args) throws Exception {
    Path directory = Files.createTempDirectory("prices");
    try {
      run(directory).forEach(System.out::println);
    } finally {
      try (Stream<Path> files = Files.walk(directory)) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }
  }

  static List<String> run(Path directory) throws Exception {
    try (Node n1 = start("n1", directory); Node n2 = start("n2", directory);
        Node n3 = start("n3", directory);
        var office = new LeaseClient<>(TYPES, n1::submit, n1::read);
        var till = new LeaseClient<>(TYPES, n2::submit, n2::read)) {
      var tea = new ReplicatedMap.Get<Long>("tea");
      office.submit(new ReplicatedMap.Put<>("tea", 3L));
      long start = System.nanoTime();
      long sum = LongStream.range(0, READS).map(i -> till.query(tea).orElseThrow()).sum();
      long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
      office.submit(new ReplicatedMap.Put<>("tea", 4L)); // revokes the lease of the till
      return List.of(
          "the till has read the price " + sum / READS + " a million times in " + millis + " ms",
          "the office has changed it, and the next read gets " + till.query(tea).orElseThrow());
    }
  }

  private static Node start(String name, Path directory) throws Exception {
    return Synod.node().set("synod.node", name).set("synod.cluster", "prices")
        .set("synod.transport", "local").set("synod.data", directory.resolve(name).toString())
        .set("synod.members", "n1@127.0.0.1:7381,n2@127.0.0.1:7382,n3@127.0.0.1:7383")
        .stateMachine(
            new TypedStateMachine<>(TYPES, new Prices(new ReplicatedMap<>(), new Leases())))
        .start();
  }
}
