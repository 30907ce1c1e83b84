package io.synod.tools.demo;

import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeObserver;
import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.servers.S3Server;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The witness of a demo.
 *
 * @param seat the member that the nodes know
 * @param keys what the nodes need to reach it
 * @param starter starts nodes whose requests are counted
 * @param requests the number of requests to the witness so far
 */
record DemoWitness(
    Seat seat, Map<String, String> keys, NodeStarter starter, LongSupplier requests) {
  static final String S3 = "s3";
  static final String DISK = "disk";

  /** Starts a bucket in this process, or creates a directory. */
  static DemoWitness start(Run run, String kind) {
    try {
      return kind.equals(S3) ? bucket(run)
          : disk(run.directory().resolve("witness").toAbsolutePath());
    } catch (Exception e) { // the server of buckets does not say which ones it throws
      throw CommandFailedException.failed("the witness cannot be started: " + e.getMessage(), e);
    }
  }

  private static DemoWitness bucket(Run run) throws Exception {
    S3Server server = run.own(new S3Server(0));
    S3Server.login();
    return new DemoWitness(Seat.parse("witness@s3://" + S3Server.BUCKET + "/demo=auxiliary"),
        Map.of("synod.s3.endpoint", server.endpoint(), "synod.s3.timeout", "1m"),
        new SynodStarter(), () -> server.reads() + server.writes());
  }

  private static DemoWitness disk(Path place) throws IOException {
    Files.createDirectories(place);
    AtomicLong accesses = new AtomicLong();
    NodeObserver counter = new NodeObserver() {
      @Override
      public void passiveAcceptorUsed(NodeId acceptor, boolean answered) {
        accesses.incrementAndGet();
      }
    };
    return new DemoWitness(Seat.parse("witness@disk://" + place + "=auxiliary"), Map.of(),
        new SynodStarter(counter), accesses::get);
  }
}
