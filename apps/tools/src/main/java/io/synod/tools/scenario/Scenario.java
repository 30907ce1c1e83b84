package io.synod.tools.scenario;

import io.synod.tools.report.Report;

/** A cluster, a load, and timed steps. */
@FunctionalInterface
public interface Scenario {
  /** Blocks until the last step has ended. The caller closes the run, and so its clusters. */
  Report measure(Run run) throws Exception;
}
