package io.synod.testkit.simulator.host;

import io.synod.api.host.Overview;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.host.HostContext;
import io.synod.host.ReplicaPlan;
import io.synod.host.replica.HostedReplica;
import io.synod.testkit.decorator.ForwardingEnvironment;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.network.Addresses;
import io.synod.testkit.simulator.run.operator.Patience;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Starts a host beside a cluster that serves. That must go on, and both sides must say so. */
record HostNewcomers(HostWorld world, Patience time) {
  private static final long MEETING = 4 * EventSimulator.SECOND;
  private static final PeerAddress ELSEWHERE = new PeerAddress("elsewhere", 1);

  void arrive(SeededRandom random) {
    joinWithOwnCluster(random);
    boolean copied = random.nextBoolean();
    useNameTwice(random, copied, false);
    useNameTwice(random, !copied, true);
  }

  /** With an empty directory or a copy, and with or without a transport that notices it. */
  void useNameTwice(SeededRandom random, boolean copied, boolean handshakes) {
    List<SimulatedHost> hosts = random.shuffled(world.firstHosts().subList(0, 3));
    SimulatedHost original = hosts.get(0);
    hosts.forEach(host -> console().awaitReady(host, "the faults have ended"));
    HostWorld other = newWorld(random, 3, new WithoutReplicas());
    SimulatedHost newcomer = other.host(original.id());
    newcomer.configure(ELSEWHERE, newcomer.founders());
    newcomer.spoil(SimulatedHost.Content.SPOILED);
    if (copied) {
      HostDisk.Image all = original.disk().copy();
      newcomer.disk()
          .restore(new HostDisk.Image(all.main(), all.cold(), new TreeMap<>(), all.own()));
    }
    Addresses own = world.network.addresses();
    own.compareIds(handshakes);
    own.lead(ELSEWHERE, other.network.addresses(), original.id());
    world.hosts.forEach(host -> other.network.addresses().lead(host.address(), own, host.id()));
    String mistake = (copied ? "a copy" : "an empty host") + " runs as " + original.id();
    time.beside(other.simulator, "the newcomer", () -> {
      newcomer.start();
      time.pass(MEETING);
      requireReady(original, mistake);
      requireSays(hosts.get(1), Overview::warnings, NameClash.PEERS_NAME::isIn, mistake);
      if (handshakes) {
        time.require("StrangerSaysSo", mistake, () -> !newcomer.up(), () -> "it still runs");
      }
      newcomer.crash();
    });
    own.separate();
    own.compareIds(true);
    original.crash();
    original.start();
    requireReady(original, mistake);
  }

  /** A host that has run alone gets the address of another single host, and keeps its directory. */
  void joinWithOwnCluster(SeededRandom random) {
    HostWorld one = newWorld(random, 1, world.options.alteration());
    HostWorld two = newWorld(random, 1, world.options.alteration());
    SimulatedHost first = one.hosts.get(0);
    SimulatedHost newcomer = two.hosts.get(1);
    newcomer.configure(newcomer.address(), Map.of(newcomer.id(), newcomer.address()));
    String mistake = "a host that has run alone calls a single host";
    time.beside(one.simulator, "the single host", () ->
        time.beside(two.simulator, "the newcomer", () -> {
          for (SimulatedHost host : List.of(first, newcomer)) {
            host.start();
            console().awaitReady(host, "a single host has started");
          }
          newcomer.crash();
          newcomer.configure(newcomer.address(), first.founders());
          one.network.addresses().lead(newcomer.address(), two.network.addresses(), newcomer.id());
          two.network.addresses().lead(first.address(), one.network.addresses(), first.id());
          newcomer.start();
          time.pass(MEETING);
          requireReady(first, mistake);
          requireSays(first, Overview::warnings, text -> text.contains("another cluster"), mistake);
          requireSays(newcomer, Overview::problems, text -> text.contains("To join"), mistake);
        }));
  }

  private void requireReady(SimulatedHost host, String mistake) {
    time.require("StrangerStopsNobody", mistake, () -> console().isReady(host),
        () -> host.id() + " reports " + console().overview(host).map(Overview::problems));
  }

  private void requireSays(SimulatedHost host, Function<Overview, List<String>> field,
      Predicate<String> text, String mistake) {
    time.require("StrangerSaysSo", mistake,
        () -> console().overview(host).map(field).orElse(List.of()).stream().anyMatch(text),
        () -> host.id() + " does not say so");
  }

  HostWorld newWorld(SeededRandom random, int founders, Alteration alteration) {
    HostOptions like = world.options;
    return new HostWorld(world.run.withSeed(random.nextLong()),
        new HostOptions(like.hosts(), like.groups(), like.variants(), alteration, Optional.empty()),
        world.settings, founders, Optional.empty());
  }

  private HostConsole console() {
    return new HostConsole(world, time);
  }

  /** The oracles of the newcomer's world do not know the groups of the original. */
  private static final class WithoutReplicas implements HostAlteration, HostContext.Running {
    @Override
    public HostContext.Environment environment(HostContext.Environment machine, long store) {
      return new ForwardingEnvironment(machine) {
        @Override
        public HostContext.Running start(ReplicaPlan plan) {
          return WithoutReplicas.this;
        }
      };
    }

    @Override
    public boolean offer(Consumer<HostedReplica> task, long bytes) {
      return false;
    }

    @Override
    public void post(Consumer<HostedReplica> task) {}

    @Override
    public boolean isStuck() {
      return false;
    }

    @Override
    public void stop() {}
  }
}
