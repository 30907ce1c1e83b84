package io.synod.testkit.simulator.host;

import io.synod.api.plugin.Settings;
import io.synod.host.HostSettings;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** One run of hosts: groups come, move and go under faults; then all must serve, and rest. */
public final class HostRun {
  private static final Duration SOON = Duration.ofSeconds(4);

  /** Each run draws a part of this, so that its journals are collected many times. */
  private static final long JOURNAL_BYTES = 64L << 10;

  private final SimulationOptions options;
  private final HostWorld world;
  private final HostFaults faults;

  public HostRun(SimulationOptions options, HostOptions hosts) {
    this.options = options;
    SeededRandom random = new EventSimulator(options.seed()).stream("hosts");
    Settings settings = Settings.DEFAULTS.with(HostSettings.JOURNAL_BYTES, JOURNAL_BYTES);
    int founders = Math.min(hosts.hosts(), List.of(1, 3, 3, 3, 5).get(random.nextInt(5)));
    this.world = new HostWorld(options, hosts,
        random.nextBoolean() ? settings : settings.with(HostSettings.REPLACE_AFTER, SOON), founders,
        Optional.of(new Workload.Load(options.clients(), options.thinkNanos(), true, true)));
    this.faults = new HostFaults(world, options);
  }

  public SimulationReport run() {
    return run(Optional.empty());
  }

  /** With that program beside the clients of each group. */
  public SimulationReport run(HostProgram program) {
    return run(Optional.of(new ProgramRun(world, program)));
  }

  private SimulationReport run(Optional<ProgramRun> program) {
    long began = System.nanoTime();
    long nanos = Math.max(1, (long) (options.seconds() * EventSimulator.SECOND));
    HostOperator operator = new HostOperator(world);
    HostRecovery recovery = new HostRecovery(world, operator);
    world.firstHosts().forEach(SimulatedHost::start);
    operator.start(nanos);
    faults.start();
    program.ifPresent(present -> {
      operator.keepGroups();
      present.start();
    });
    world.runFor(nanos);
    if (!world.hasEnded()) {
      world.log(() -> "all faults end");
      faults.heal();
      operator.finish();
      program.ifPresent(ProgramRun::finish);
      if (recovery.run()) {
        world.groups.values().forEach(group -> group.ended(recovery.learners(group)));
        world.running().forEach(host -> host.storage().checkBounds());
      }
    }
    return report((System.nanoTime() - began) / 1e9);
  }

  private SimulationReport report(double wallSeconds) {
    EventSimulator simulator = world.simulator;
    return new SimulationReport(world.options.name(), options.seed(), world.options.hosts(),
        faults.on(), world.counts.toMap(), simulator.violations(), simulator.seconds(), wallSeconds,
        sum(group -> group.workload().map(Workload::commands).orElse(0L)), world.crashes(),
        world.counts.of(FaultKind.PARTITION) + world.counts.of(FaultKind.ONE_WAY),
        sum(SimulatedGroup::elections), sum(group -> group.eras().activeEra().number()),
        simulator.events(), simulator.traceHash(), faults.injected(), world.findings.exemptions());
  }

  private long sum(ToLongFunction<SimulatedGroup> count) {
    return world.groups.values().stream().mapToLong(count).sum();
  }
}
