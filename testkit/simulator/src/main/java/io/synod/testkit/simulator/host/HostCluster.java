package io.synod.testkit.simulator.host;

import io.synod.api.format.LevelSettings;
import io.synod.api.host.GroupId;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.Settings;
import io.synod.host.HostSettings;
import io.synod.host.Request;
import io.synod.host.directory.Copy;
import io.synod.register.readlease.LeaseSettings;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.fault.FaultBudget;
import io.synod.testkit.simulator.fault.FaultChoice;
import io.synod.testkit.simulator.fault.FaultContext;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.fault.FaultTargets;
import io.synod.testkit.simulator.fault.LeaseFaults;
import io.synod.testkit.simulator.fault.Obstacles;
import io.synod.testkit.simulator.fault.PassiveFaults;
import io.synod.testkit.simulator.run.Finalizing;
import io.synod.testkit.simulator.run.IdlePeriod;
import io.synod.testkit.simulator.run.Phase;
import io.synod.testkit.simulator.run.ProgramRun;
import io.synod.testkit.simulator.run.SimulationRun;
import io.synod.testkit.simulator.run.Subject;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Hosts whose groups come, move and go under faults; then all must serve, and rest. */
public final class HostCluster implements Subject {
  /** The time-outs of hosts are longer than those of nodes. */
  private static final int SPACING = 3;
  private static final long SETTLING = 100 * EventSimulator.MILLI;
  private static final Duration SOON = Duration.ofSeconds(4);

  /** Each run draws a part of this, so that its journals are collected many times. */
  private static final long JOURNAL_BYTES = 64L << 10;

  private final SimulationOptions options;
  private final HostWorld world;
  private final FaultScheduler faults;
  private final HostOperator operator;
  private final HostRecovery recovery;
  private final Finalizing finalizing;

  private HostCluster(SimulationOptions options, HostOptions hosts) {
    this.options = options;
    EventSimulator draws = new EventSimulator(options.seed());
    FaultChoice choice = new FaultChoice(
        draws, options, kind -> Obstacles.ofHosts(kind, hosts.variants()), Set.of());
    SeededRandom random = draws.stream("hosts");
    int level = hosts.variants().get(0).settings().get(LevelSettings.FIRST_LEVEL);
    boolean isSmall = choice.on().contains(FaultKind.SMALL_LIMITS);
    Settings settings = Finalizing.beginningAt(level, Settings.DEFAULTS)
        .with(HostSettings.JOURNAL_BYTES, JOURNAL_BYTES)
        .with(HostSettings.MAX_QUIESCENT,
            isSmall || choice.on().contains(FaultKind.DAMAGED_REPLICA) ? 0 : hosts.groups() * 2)
        .with(FixedLimit.TIMES_LEAST, isSmall ? 1 : 0);
    int founders = Math.min(hosts.hosts(), List.of(1, 3, 3, 3, 5).get(random.nextInt(5)));
    this.world = new HostWorld(options, hosts.with(choice::prepared),
        random.nextBoolean() ? settings : settings.with(HostSettings.REPLACE_AFTER, SOON), founders,
        Optional.of(new Workload.Load(options.clients(), options.thinkNanos(), true,
            !choice.on().contains(FaultKind.CLOCK_BEYOND), hosts.alteration())));
    this.faults = scheduler(choice);
    this.operator = new HostOperator(world);
    this.recovery = new HostRecovery(world, operator);
    this.finalizing = new Finalizing(setup(), settings, () -> world.running().stream()
        .flatMap(host -> host.replicas().stream()).flatMap(replica -> replica.core().stream()),
        this::finalizeAt);
  }

  private void finalizeAt(int index, Runnable onSuccess) {
    world.hosts.get(index).running().ifPresent(host -> host.ask(
        core -> core.administration().finalizeUpgrade(new Request<>() {
          @Override
          public void done(UpgradeStatus status) {
            onSuccess.run();
          }

          @Override
          public void failed(RuntimeException why) {
            world.log(() -> "not finalized: " + why.getMessage());
          }
        })));
  }

  /** For a trace, the seed first runs without it, to find the group and all its replicas. */
  public static HostCluster of(SimulationOptions options, HostOptions hosts) {
    HostCluster cluster = new HostCluster(options, hosts);
    if (options.trace() != null) {
      HostCluster trial = new HostCluster(options, hosts.withoutLog());
      cluster.world.trace(new GroupTrace(
          cluster.world, trial.focus(new SimulationRun(trial).run()), options.trace()));
    }
    return cluster;
  }

  private GroupTrace.Focus focus(SimulationReport report) {
    Optional<String> wanted = world.options.traced();
    List<SimulatedGroup> groups = world.groups.values().stream()
        .filter(group -> wanted.stream().allMatch(group.id().name()::equals)).toList();
    return groups.stream()
        .filter(group -> report.firstViolation().filter(group::isNamedIn).isPresent()).findFirst()
        .or(() -> world.busyGroup().filter(groups::contains)).or(() -> groups.stream().findFirst())
        .map(SimulatedGroup::focus).orElseGet(() -> new GroupTrace.Focus(
            new GroupId(wanted.orElse(HostOperator.name(0)), Long.MAX_VALUE), "no replica",
            List.of()));
  }

  private FaultScheduler scheduler(FaultChoice choice) {
    int drift = Settings.DEFAULTS.get(LeaseSettings.DRIFT);
    SeededRandom damage = world.simulator.stream("damage of hosts");
    FaultBudget budget = FaultBudget.asking(
        world.hosts.stream().map(SimulatedHost::id).toList(),
        id -> world.host(id).mayLose() && world.host(id).disk().replicas().values().stream()
            .allMatch(stored -> stored.group().canRestartWithout(stored.id())));
    FaultScheduler all = new FaultScheduler(world.simulator, choice, new FaultTargets(
        world.hosts, i -> new HostStore(world, world.hosts.get(i), damage), world.links,
        world.disks, budget, new FaultTargets.Clocks(drift, 1, true), SPACING));
    all.add(context -> new HostFaults(context, all, world));
    all.add(context -> new LeaseFaults(context, world.links, drift,
        host -> world.busyGroup().ifPresent(group -> group.leaseRead(HostWorld.name(host)))));
    all.add(this::passiveFaults);
    return all;
  }

  private PassiveFaults passiveFaults(FaultContext context) {
    PassiveFaults injector = new PassiveFaults(context);
    world.onGroup(group ->
        injector.with(group.passives(), () -> group.serving().stream().map(Copy::id).toList()));
    return injector;
  }

  @Override
  public Setup setup() {
    return new Setup(world.options.name(), world.options.hosts(), options, world.simulator, faults,
        world.findings);
  }

  @Override
  public void boot() {
    world.firstHosts().forEach(SimulatedHost::start);
  }

  @Override
  public void begin() {
    operator.start();
    finalizing.begin();
    world.program.ifPresent(present -> {
      operator.keepGroups();
      present.start(new ProgramRun(setup(), new GroupLogs(world, operator)));
    });
  }

  @Override
  public void faultsEnded() {
    world.log(() -> "all faults end");
    world.network.heal();
    world.links.calm();
    operator.finish();
    world.program.ifPresent(present -> {
      present.finish();
      ProgramRun.awaitEnd(present::waiting, setup());
    });
  }

  @Override
  public boolean converge() {
    return recovery.run();
  }

  @Override
  public List<Phase> phases() {
    List<Phase> all = new ArrayList<>(
        List.of(finalizing.completion(), Phase.of(FaultKind.IDLE, faults, this::rest)));
    all.addAll(new HostProcedures(world, options, faults).phases());
    all.add(new SickHost(world).phase(faults));
    all.add(new DamagedReplicas(world, faults).phase());
    return all;
  }

  /** The hosts rest or are down for up to weeks. Then each client writes again. */
  private void rest() {
    SeededRandom random = world.simulator.stream("idle periods");
    faults.happened(FaultKind.IDLE);
    if (random.nextInt(3) == 0) {
      world.hosts.forEach(faults::keepDown);
    }
    IdlePeriod.pass(world.simulator, world.hosts, random, SETTLING + world.groups.values().stream()
        .mapToLong(group -> group.passives().timeLimit()).max().orElse(0));
    faults.heal();
    operator.finish();
  }

  @Override
  public void check() {
    world.groups.values().forEach(group -> group.ended(recovery.learners(group)));
    world.running().forEach(host -> host.storage().checkBounds());
  }

  @Override
  public Work work() {
    return new Work(sum(group -> group.workload().map(Workload::commands).orElse(0L)),
        sum(SimulatedGroup::elections), sum(group -> group.eras().activeEra().number()));
  }

  private long sum(ToLongFunction<SimulatedGroup> count) {
    return world.groups.values().stream().mapToLong(count).sum();
  }
}
