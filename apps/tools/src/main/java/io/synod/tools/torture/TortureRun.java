package io.synod.tools.torture;

import io.synod.tools.network.Network;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturePlan;
import io.synod.tools.torture.fault.FaultChoice;
import io.synod.tools.torture.fault.Scene;
import io.synod.tools.torture.report.NodeWatch;
import io.synod.tools.torture.report.Timeline;
import io.synod.tools.torture.workload.CheckResult;
import io.synod.tools.torture.workload.KeyValueWorkload;
import io.synod.tools.torture.workload.MachineWorkload;
import io.synod.tools.torture.workload.Workload;
import io.synod.tools.workload.Load;
import io.synod.tools.workload.LoadMeter;
import java.io.IOException;
import java.util.Optional;

/** One run: starts a cluster and clients, injects faults, and checks every answer. */
final class TortureRun {
  private final TorturePlan plan;
  private final TortureCluster cluster;
  private final Network network;
  private final Timeline timeline;
  private final LoadMeter meter = new LoadMeter();
  private final Workload workload;

  TortureRun(
      TorturePlan plan, TortureCluster cluster, Network network, Timeline timeline) {
    this.plan = plan;
    this.cluster = cluster;
    this.network = network;
    this.timeline = timeline;
    this.workload = plan.subject().machine()
        .<Workload>map(machine -> new MachineWorkload(plan, cluster, meter, machine))
        .orElseGet(() -> new KeyValueWorkload(plan, cluster, meter));
  }

  /**
   * Blocks until the end. The findings are in the timeline; the result is empty if the cluster did
   * not start.
   */
  Optional<CheckResult> run(FaultChoice faults) throws IOException, InterruptedException {
    try (NodeWatch watch = new NodeWatch(cluster, timeline, meter)) {
      Scene scene = new Scene(cluster, network, watch, timeline, plan, workload);
      FaultRunner runner = new FaultRunner(plan, scene, timeline, meter);
      timeline.say("starting " + cluster.size() + " servers");
      scene.startAll();
      if (!runner.isHealthyAfter("the start")) {
        return Optional.empty();
      }
      timeline.say("starting " + plan.clients() + " clients");
      Load load = new Load(plan.clients(), workload::client, meter);
      load.start();
      runner.run(faults.survivable());
      load.stop();
      workload.compare(scene.replicas()).forEach(timeline::finding);
      if (!faults.exceeding().isEmpty()) {
        load.start();
        runner.exceed(faults.exceeding());
        load.stop();
      }
      timeline.say("checking all answers");
      CheckResult result = workload.check();
      result.findings().forEach(timeline::finding);
      return Optional.of(result);
    }
  }
}
