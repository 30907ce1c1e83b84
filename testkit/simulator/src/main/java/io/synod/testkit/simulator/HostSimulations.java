package io.synod.testkit.simulator;

import io.synod.testkit.simulator.host.HostGrowth;
import io.synod.testkit.simulator.host.HostOptions;
import io.synod.testkit.simulator.node.DiskParts;
import java.util.List;
import java.util.Optional;

/** Creates runs of hosts with many groups, which are no part of the stable API. */
public final class HostSimulations {
  /** Long enough for groups to rest and wake, and for lost copies to be replaced. */
  private static final double SECONDS = 20;

  private static final int CLIENTS = 2;
  private static final double THINK_MILLIS = 400;

  private HostSimulations() {}

  /** The variants with these names, ready for use. */
  public static List<Variant> variants(List<String> names) {
    Variants installed = new Variants();
    return names.stream().map(installed::named).map(SimulatedPlugins::injected).toList();
  }

  /** Its load is that of each group. Its own variant is that of the master. */
  public static Simulation of(HostOptions hosts) {
    return Simulation.of(new Variants().multiPaxos()).seconds(SECONDS).load(CLIENTS, THINK_MILLIS)
        .with(options -> {
          options.hosts = Optional.of(hosts);
          if (hosts.alteration() instanceof DiskParts parts) {
            options.onDisk = Optional.of(parts);
          }
        });
  }

  /** Measures the hosts of that run without faults. */
  public static HostGrowth growth(Simulation simulation) {
    SimulationOptions options = simulation.options();
    return HostGrowth.of(options, options.hosts.orElseThrow());
  }
}
