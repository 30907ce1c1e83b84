package io.synod.testkit.simulator.host;

import io.synod.api.message.HostMessage;
import io.synod.api.plugin.Settings;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.Optional;

/**
 * What hosts cost each other and their master, with the usual settings and without clients.
 *
 * @param setup the master's commands until all groups exist and rest
 * @param failure the time after the last host has failed for good
 */
public record HostGrowth(int hosts, int groups, long setup, Phase idle, Phase failure) {
  private static final int FOUNDERS = 3;
  private static final int IDLE_SECONDS = 2;

  /** Long enough for the groups that lose their leader to elect another one, and to rest. */
  private static final int FAILURE_SECONDS = 8;

  /**
   * The traffic of all hosts in one phase.
   *
   * @param heartbeats in a second, on average
   * @param others all other messages in a second, on average
   * @param commands of the master in the whole phase
   */
  public record Phase(long heartbeats, long others, long commands) {}

  /** Refuses with an IllegalStateException if the run has a violation. */
  public static HostGrowth of(SimulationOptions options, HostOptions hosts) {
    HostWorld world = new HostWorld(options, hosts, Settings.DEFAULTS, FOUNDERS, Optional.empty());
    HostOperator operator = new HostOperator(world);
    HostRecovery recovery = new HostRecovery(world, operator);
    world.firstHosts().forEach(SimulatedHost::start);
    operator.createAll();
    recovery.run();
    long setup = world.master.commands();
    Phase idle = measure(world, IDLE_SECONDS);
    world.hosts.get(hosts.hosts() - 1).crash();
    Phase failure = measure(world, FAILURE_SECONDS);
    if (world.hasEnded()) {
      throw new IllegalStateException(world.simulator.violations().get(0).toString());
    }
    return new HostGrowth(hosts.hosts(), world.groups.size() - 1, setup, idle, failure);
  }

  private static Phase measure(HostWorld world, int seconds) {
    long[] sent = new long[2];
    long commands = world.master.commands();
    world.tap((from, to, message) -> sent[message instanceof HostMessage.Heartbeat ? 0 : 1]++);
    world.runFor(seconds * EventSimulator.SECOND);
    return new Phase(sent[0] / seconds, sent[1] / seconds, world.master.commands() - commands);
  }
}
