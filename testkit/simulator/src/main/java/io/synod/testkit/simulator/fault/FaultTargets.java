package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.SimulatedMachine;
import java.util.List;
import java.util.function.IntFunction;

/**
 * What the faults of a run act on, and their limits.
 *
 * @param stores by the index of the machine
 * @param spacing multiplies the times between faults, for a subject that needs longer to recover
 */
public record FaultTargets(
    List<? extends SimulatedMachine> machines, IntFunction<Store> stores, NetworkFaults network,
    DiskFaults disks, FaultBudget budget, Clocks clocks, int spacing) {

  /**
   * How wrong clocks may be.
   *
   * @param drift the largest error of their rate that leases permit, in percent
   * @param wrong how many machines may have a wrong wall clock; always the same ones
   * @param setWhileDown whether the wall clock of a machine that is down may be set
   */
  public record Clocks(int drift, int wrong, boolean setWhileDown) {
    /**
     * A minority of any set of members is wrong. If a node may lead alone, one of two clocks may be
     * wrong, too ({@link ClocksSetWhileRunning}).
     */
    public static Clocks ofNodes(SimulationOptions options, int nodes, int drift) {
      int minority = (nodes - 1) / 2;
      return VariantTraits.of(options.variant()).mayLeadAlone()
          ? new Clocks(drift, Math.min(1, nodes - 1), false)
          : new Clocks(drift, options.reconfigure() ? Math.min(1, minority) : minority, true);
    }

    /** The only member of a cluster leads alone in every variant, also if spare nodes run. */
    public Clocks withFirstMembers(int members) {
      return new Clocks(drift, wrong, setWhileDown && members > 1);
    }
  }
}
