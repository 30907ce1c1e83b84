package io.synod.testkit.simulator.node;

import io.synod.api.model.Value;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.ModuleSwaps;
import io.synod.testkit.simulator.Variant;
import java.util.Set;
import java.util.TreeSet;

/** Notices that modules were really swapped: leaders with different ones have proposed. */
public final class SwapsUsed implements Observer {
  private final ViolationReporter reporter;
  private final Variant variant;
  private final Set<String> modules = new TreeSet<>();
  private NodeRun last;

  public SwapsUsed(ViolationReporter reporter, Variant variant) {
    this.reporter = reporter;
    this.variant = variant;
  }

  @Override
  public void proposed(NodeRun run, Value value) {
    if (!run.equals(last)) {
      last = run;
      Variant drawn = ModuleSwaps.at(run, variant);
      modules.add(drawn.register().name() + "+" + drawn.consensus().name());
      if (modules.size() > 1) {
        reporter.used("swaps");
      }
    }
  }
}
