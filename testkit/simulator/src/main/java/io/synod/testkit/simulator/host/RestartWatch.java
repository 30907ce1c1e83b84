package io.synod.testkit.simulator.host;

import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.NodeProcess;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The oracle for one restart of a replica: it votes only when each peer has answered whose host
 * runs it, however long that takes. That peer may be the only one to know that it is an old copy.
 */
final class RestartWatch {
  private final ViolationReporter reporter;
  private final NodeRun run;
  private final Set<NodeId> awaited;

  RestartWatch(ViolationReporter reporter, NodeRun run, List<NodeId> members) {
    this.reporter = reporter;
    this.run = run;
    this.awaited = new TreeSet<>(members);
    awaited.remove(run.node());
  }

  /** That peer has answered, or its host has not promised that it will. */
  void excuse(NodeId peer) {
    awaited.remove(peer);
  }

  void endOfTurn(NodeProcess process, Predicate<NodeId> willAnswer) {
    if (!awaited.isEmpty()) {
      KnownConfigurations eras = process.eras();
      awaited.retainAll(eras.configurations().get(eras.active()).ids());
      awaited.removeIf(willAnswer.negate());
      if (!awaited.isEmpty() && process.votes()) {
        reporter.violated("RestartAwaitsLivePeers", awaited + " run, and have not answered",
            run + " has ended its check for a rollback");
      }
    }
  }
}
