package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.host.Overview;
import io.synod.api.plugin.Settings;
import io.synod.host.HostContext;
import io.synod.host.Request;
import io.synod.host.directory.Shape;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.HostSimulations;
import io.synod.testkit.simulator.OptionsAccess;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.node.NodeWatcher;
import io.synod.testkit.simulator.node.SimulatedMachine;
import io.synod.testkit.simulator.node.StopReason;
import io.synod.testkit.simulator.run.operator.Patience;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Hosts with one group and all oracles, but no faults. The master is alone on the first three. */
final class ScriptedHosts implements NodeWatcher {
  private static final String GROUP = "g";
  private static final int FOUNDERS = 3;
  private static final int HOSTS = 7;

  final List<String> log = new ArrayList<>();
  private final HostWorld world;
  private final HostOperator operator;
  private final HostRecovery recovery;

  ScriptedHosts(String variant, Alteration alteration) {
    this(variant, alteration, FOUNDERS, 2);
  }

  /** After so many seconds. */
  ScriptedHosts(String variant, Alteration alteration, int founders, int seconds) {
    this(HostSimulations.variants(List.of(variant.split(","))), alteration, founders, seconds);
  }

  ScriptedHosts(List<Variant> variants, Alteration alteration, int founders, int seconds) {
    this(variants, alteration, founders, seconds, 1, Settings.DEFAULTS);
  }

  ScriptedHosts(String variant, Alteration alteration, long seed) {
    this(HostSimulations.variants(List.of(variant)), alteration, FOUNDERS, 2, seed,
        Settings.DEFAULTS);
  }

  /** With these keys of the hosts. */
  ScriptedHosts(Settings settings, Alteration alteration) {
    this(HostSimulations.variants(List.of("multi-paxos")), alteration, FOUNDERS, 2, 1, settings);
  }

  private ScriptedHosts(List<Variant> variants, Alteration alteration, int founders, int seconds,
      long seed, Settings settings) {
    HostOptions options = new HostOptions(HOSTS, 1, variants, alteration, Optional.of(log::add));
    world = new HostWorld(OptionsAccess.of(HostSimulations.of(options).seed(seed)
        .changeVariant(options.variants().size() > 1)), options, settings, founders,
        Optional.of(new Workload.Load(6, 200 * EventSimulator.MILLI, true, true, alteration)));
    operator = new HostOperator(world);
    recovery = new HostRecovery(world, operator);
    world.hosts.forEach(host -> host.watch(this));
    world.firstHosts().forEach(SimulatedHost::start);
    run(seconds);
  }

  SimulatedHost firstFounder() {
    return world.hosts.get(0);
  }

  /** The host at which the copy with that position is founded. */
  SimulatedHost host(int position) {
    return world.hosts.get(FOUNDERS + position);
  }

  /** A host that has no copy at first. */
  SimulatedHost spare() {
    return world.hosts.get(HOSTS - 1);
  }

  /** Creates the group, and lets its clients work for a while. */
  void create() {
    create(GroupVariants.shape(world.options.variants().get(0)));
  }

  /** With a copy at the spare host too, so that a majority needs two followers. */
  void createWithFourCopies() {
    Variant variant = world.options.variants().get(0);
    create(GroupVariants.shape(variant, 4, List.of(), variant.quorumSpec()));
  }

  /** For a variant with passive acceptors. */
  void createWithOneCopy() {
    Variant variant = world.options.variants().get(0);
    create(GroupVariants.shape(
        variant, 1, GroupVariants.shape(variant).passives(), variant.quorumSpec()));
  }

  /** A second group, without clients, at three hosts from that position on. */
  void createOtherFrom(int position) {
    Variant variant = world.options.variants().get(0);
    Shape shape = GroupVariants.shape(
        variant, 3, GroupVariants.shape(variant).passives(), variant.quorumSpec());
    operator.create(GroupSpec.named("other").variant(shape.variant())
        .on(IntStream.range(0, 3).mapToObj(i -> host(position + i).name()).toList()), shape);
    run(4);
  }

  private void create(Shape shape) {
    GroupSpec spec = GroupSpec.named(GROUP).variant(shape.variant()).on(
        IntStream.range(0, shape.roles().size()).mapToObj(i -> host(i).name()).toList());
    operator.create(spec, shape);
    run(2);
    clients().start();
    run(2);
  }

  void move(SimulatedHost from, SimulatedHost to) {
    operator.ask(new HostChange.Move(GROUP, from.name(), to.name()));
    run(3);
  }

  /** The host is down until the test starts it. */
  void stop(SimulatedHost host) {
    host.crash();
  }

  /** To the second of the variants, which a comma separates. */
  void changeVariant() {
    operator.reshape(
        group().entry().orElseThrow(), GroupVariants.shape(world.options.variants().get(1)));
    run(3);
  }

  void restart(SimulatedHost host) {
    host.crash();
    host.start();
  }

  /** A host that refuses its directory is emptied. */
  @Override
  public void stopped(SimulatedMachine host, StopReason why) {
    if (why == StopReason.DAMAGED) {
      world.simulator.after(EventSimulator.SECOND / 2, () -> {
        world.host(host.id()).empty();
        host.start();
      });
    }
  }

  void startWith(SimulatedHost host, HostDisk.Image image, SimulatedHost.Content content) {
    stop(host);
    host.spoil(content);
    host.disk().restore(image);
    host.start();
  }

  RunningReplica replica(int position) {
    return host(position).running().orElseThrow().replicas().get(0);
  }

  /** The replica that an application gets there. */
  Optional<HostContext.Running> offeredBy(SimulatedHost host) {
    List<HostContext.Running> offered = new ArrayList<>();
    host.running().orElseThrow().ask(core -> core.replica(GROUP, new Request<>() {
      @Override
      public void done(Optional<HostContext.Running> found) {
        found.ifPresent(offered::add);
      }

      @Override
      public void failed(RuntimeException why) {
        throw why;
      }
    }));
    run(1);
    return offered.stream().findFirst();
  }

  Overview overview(SimulatedHost host) {
    return console().overview(host).orElseThrow();
  }

  HostConsole console() {
    return new HostConsole(world, new Patience(world.simulator, world.findings));
  }

  Application application() {
    return world.application;
  }

  Workload clients() {
    return group().workload().orElseThrow();
  }

  HostWorld world() {
    return world;
  }

  SimulatedGroup group() {
    return world.group(world.master.entries().group(GROUP).orElseThrow());
  }

  void run(int seconds) {
    if (!world.hasEnded()) {
      world.runFor(seconds * EventSimulator.SECOND);
    }
  }

  /** Ends as each run does: all must serve, vote and rest. */
  List<Violation> finish() {
    operator.finish();
    if (recovery.run()) {
      group().ended(recovery.learners(group()));
    }
    assertThat(world.findings.exemptions()).isEmpty();
    return world.simulator.violations();
  }
}
