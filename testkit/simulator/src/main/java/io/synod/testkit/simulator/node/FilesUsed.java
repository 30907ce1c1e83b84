package io.synod.testkit.simulator.node;

import io.synod.api.model.InstanceId;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.ViolationReporter;

/** Notices that a state on disk was really used: a replica has been restored from its files. */
public record FilesUsed(ViolationReporter reporter) implements Observer {
  @Override
  public void restored(NodeRun run, InstanceId last) {
    if (last.number() > 0) {
      installed(run, last);
    }
  }

  @Override
  public void installed(NodeRun run, InstanceId last) {
    reporter.used("state-on-disk");
  }
}
