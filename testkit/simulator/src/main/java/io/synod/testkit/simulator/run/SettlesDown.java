package io.synod.testkit.simulator.run;

import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.world.EventSimulator;

/**
 * While the faults do not change, the cluster comes to rest: neither the leadership nor the members
 * go round in circles.
 */
public final class SettlesDown implements Observer {
  private static final int SECONDS = 15;
  /** The back-off allows a failing transfer after 5 s, and again after 10 s. */
  private static final int MAX_TRANSFERS = 3;
  /** A goal may have steps left, and a member that does not vote gets further tries. */
  private static final int MAX_ERAS = 8;

  private long transfers;

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    transfers += event instanceof LayerEvent.TransferAsked ? 1 : 0;
  }

  /** Lets time pass under load. {@code faults} says what lasts, for the report. */
  public void require(RunParts run, String faults) {
    long transfersBefore = transfers;
    long eraBefore = run.eras().activeEra().number();
    new ServiceCheck(run).runFor(SECONDS * EventSimulator.SECOND);
    long eras = run.eras().activeEra().number() - eraBefore;
    if (transfers - transfersBefore > MAX_TRANSFERS || eras > MAX_ERAS) {
      run.reporter().violated("SettlesDown", faults, "in " + SECONDS + " s without another fault"
          + " there were " + (transfers - transfersBefore) + " transfers and " + eras + " eras");
    }
  }
}
