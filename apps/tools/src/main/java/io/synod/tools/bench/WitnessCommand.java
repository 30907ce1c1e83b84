package io.synod.tools.bench;

import io.synod.api.membership.Seat;
import io.synod.testkit.cluster.Wait;
import io.synod.testkit.servers.S3Server;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Failover;
import io.synod.tools.load.Traffic;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.report.Samples;
import io.synod.tools.scenario.Nodes;
import io.synod.tools.scenario.NumberOption;
import io.synod.tools.scenario.Run;
import io.synod.tools.scenario.ScenarioRunner;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod bench witness}. Blocks the command line's thread until the measurements end. */
@Command(name = "witness", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Compares two nodes and a bucket with three ordinary members, in turn.",
      "Measures the throughput, and the time until new commands are applied after a node was"
          + " killed.",
      ""},
    footer = {"", "Example: synod bench witness --delay 50 --rounds 5"})
final class WitnessCommand implements Callable<Integer> {
  private static final int OUTSTANDING = 1_024;
  private static final int PAYLOAD = 128;
  private static final long SETTLE_MILLIS = 2_000;

  @Option(names = "--delay", paramLabel = "MS", defaultValue = "50",
      description = "milliseconds that the bucket needs for each answer (default:"
          + " ${DEFAULT-VALUE})")
  private int delay;

  @Mixin
  private final NumberOption seconds = NumberOption.seconds(
      5, "seconds of each measurement of throughput").range(0, NumberOption.UNLIMITED).orTrial();

  @Mixin
  private final NumberOption rounds = NumberOption.rounds(3).range(1, NumberOption.UNLIMITED);

  @Mixin
  private final ScenarioRunner runner = new ScenarioRunner();

  private interface Step {
    double measure(LocalCluster cluster, int leader) throws InterruptedException;
  }

  @Override
  public Integer call() throws Exception {
    return runner.run(this::measure);
  }

  private Report measure(Run run) throws Exception {
    Samples ordinary = new Samples();
    Samples witness = new Samples();
    for (int round = 1; round <= rounds.get(); round++) {
      run.show("round " + round + ": three ordinary members");
      measureRound(run, false, ordinary);
      run.show("round " + round + ": two nodes and a bucket");
      measureRound(run, true, witness);
    }
    return new Report().put("delayMillis", delay).put("threeMembers", ordinary.medians())
        .put("twoAndBucket", witness.medians())
        .table(ordinary.rows((what, values) -> new Row().show("median of " + rounds.get(), what)
            .show("three members", ordinary.median(what))
            .show("two and a bucket of " + delay + " ms", witness.median(what))));
  }

  private void measureRound(Run run, boolean witness, Samples results) throws Exception {
    results.add("commands/s, 1024 outstanding", inNewCluster(run, witness, (cluster, leader) ->
        new ClosedLoop(cluster.node(leader)::submit, OUTSTANDING, PAYLOAD)
            .run(seconds.millis(), seconds.millis()).throughput()));
    results.add("ms without answers after the leader was killed",
        inNewCluster(run, witness, WitnessCommand::failover));
    results.add("ms without answers after the other node was killed",
        inNewCluster(run, witness, (cluster, leader) -> failover(cluster, other(leader))));
  }

  /** Each failure needs a cluster of its own. */
  private double inNewCluster(Run run, boolean witness, Step step) throws Exception {
    try (Run part = run.part()) {
      S3Server bucket = part.own(new S3Server(0));
      S3Server.login();
      bucket.delay(delay);
      Nodes nodes = part.nodes(witness ? 2 : 3);
      if (witness) {
        nodes.keys(Map.of("synod.variant", "cheap-paxos", "synod.s3.endpoint", bucket.endpoint()))
            .witness(Seat.parse("witness@s3://" + S3Server.BUCKET + "/bench=auxiliary"));
      }
      LocalCluster cluster = nodes.start();
      if (!Traffic.isTrial(seconds.millis())) {
        Wait.pause(SETTLE_MILLIS); // the witness is idle then
      }
      return step.measure(cluster, cluster.awaitLeader());
    }
  }

  private static double failover(LocalCluster cluster, int victim) throws InterruptedException {
    return (double) Failover.millis(cluster, victim, other(victim), PAYLOAD, 0);
  }

  private static int other(int node) {
    return node == 0 ? 1 : 0;
  }
}
