package io.synod.testkit.simulator;

import io.synod.api.membership.Seat;
import io.synod.api.transport.MessageCodec;
import io.synod.testkit.oracle.Aspect;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.host.HostCluster;
import io.synod.testkit.simulator.host.HostOptions;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.node.DiskParts;
import io.synod.testkit.simulator.node.SimulatedReplica;
import io.synod.testkit.simulator.run.NodeCluster;
import io.synod.testkit.simulator.run.RegisterCluster;
import io.synod.testkit.simulator.run.SimulationRun;
import io.synod.testkit.simulator.run.Subject;
import io.synod.testkit.simulator.run.operator.WithOperator;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.trace.TraceEvent;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs a complete cluster of one variant with faults drawn from a seed. Then it ends all faults and
 * requires that all requests are answered and all replicas agree. Immutable; a run uses only the
 * calling thread and shares nothing with other runs.
 *
 * <pre>{@code
 * SimulationReport report = Simulation.of(new Variants().multiPaxos()).seed(7).run();
 * }</pre>
 */
public final class Simulation {
  private final SimulationOptions options;

  private Simulation(SimulationOptions options) {
    this.options = options;
  }

  /**
   * A run of that variant with all faults allowed and a number of nodes drawn from the seed. Its
   * plugins get what they ask for with {@code @Inject}, unless they have it already; for objects
   * that need a binding use {@link SimulatedCluster#bindings}.
   */
  public static Simulation of(Variant variant) {
    return ofInjected(SimulatedPlugins.injected(Objects.requireNonNull(variant, "variant")));
  }

  static Simulation ofInjected(Variant variant) {
    return new Simulation(new SimulationOptions(variant));
  }

  /** A run with other processes and another codec, for tests of the simulator itself. */
  static Simulation of(
      Variant variant, Function<Variant, NodeProcess.Factory> processes,
      Supplier<MessageCodec> codec) {
    return of(variant).with(o -> {
      o.processes = processes;
      o.codec = codec;
    });
  }

  SimulationOptions options() {
    return options;
  }

  Simulation with(Consumer<SimulationOptions> change) {
    return new Simulation(options.with(change));
  }

  /** The seed from which everything is drawn. */
  public Simulation seed(long seed) {
    return with(o -> o.seed = seed);
  }

  /** The number of nodes, 1 to 9; 0 draws it from the seed. */
  public Simulation nodes(int nodes) {
    if (nodes < 0 || nodes > 9) {
      throw new IllegalArgumentException("a simulation has 1 to 9 nodes, not " + nodes);
    }
    return with(o -> o.nodes = nodes);
  }

  /** How long faults last, in simulated seconds. */
  public Simulation seconds(double seconds) {
    if (!(seconds > 0 && seconds <= 1e6)) {
      throw new IllegalArgumentException(
          "a simulation lasts more than 0 and at most 1000000 s, not " + seconds);
    }
    return with(o -> o.seconds = seconds);
  }

  /** Whether members change during the run; nodes that are not members at first may join. */
  public Simulation reconfigure(boolean reconfigure) {
    return with(o -> o.reconfigure = reconfigure);
  }

  /**
   * Whether the seed may also draw small limits, and the procedures and mistakes of an operator:
   * the kinds from {@link FaultKind#SMALL_LIMITS} on.
   */
  public Simulation operator(boolean operator) {
    return with(o -> o.operator = operator);
  }

  /**
   * Whether the cluster also changes to and from Vertical Paxos; true implies {@link #reconfigure}.
   * Refuses a variant with auxiliaries, passive acceptors, leases on leadership or no disks.
   */
  public Simulation changeVariant(boolean change) {
    Variant variant = options.variant;
    if (change && (VariantTraits.of(variant).hasAuxiliaries()
        || VariantTraits.of(variant).hasPassive() || VariantTraits.of(variant).sharesMemory()
        || !variant.register().stable()
        || variant.election().needsLease())) {
      throw new IllegalArgumentException("the simulator cannot change " + variant.name()
          + " to vertical-paxos: that needs processes with disks as acceptors, and no election"
          + " by lease");
    }
    return with(o -> {
      o.changesVariant = change;
      o.reconfigure |= change;
    });
  }

  /**
   * The kinds of faults that the seed may enable. If they are at most eight, it enables all that
   * can apply, except that at most one fault lasts. {@link SimulationReport#impossible} has the
   * kinds that cannot apply.
   */
  public Simulation faults(Set<FaultKind> faults) {
    Set<FaultKind> copy = EnumSet.noneOf(FaultKind.class);
    copy.addAll(faults);
    return with(o -> o.faults = copy);
  }

  /**
   * Omits all single faults except these, with names as in {@link SimulationReport#injected}. Kinds
   * with a rate, such as loss, are not affected.
   */
  public Simulation onlyFaults(Set<String> names) {
    return with(o -> o.onlyFaults = Set.copyOf(names));
  }

  /**
   * Changes single messages between nodes. Up to the first of them the run is the same as without
   * changes.
   *
   * @param changes by the number of the message, which is the {@code id} in a trace of this run
   */
  public Simulation changeMessages(Map<Long, MessageChange> changes) {
    return with(o -> o.messages = Map.copyOf(changes));
  }

  /**
   * Whether the run also checks {@link Aspect#COST}, as it does by default. Turn that off for a
   * module with other traffic or timing than Synod's own. Safety and progress are always checked.
   */
  public Simulation checkCost(boolean cost) {
    return with(o -> o.checked =
        cost ? EnumSet.allOf(Aspect.class) : EnumSet.of(Aspect.SAFETY, Aspect.PROGRESS));
  }

  /** The number of clients, and their average pause between two requests. */
  public Simulation load(int clients, double thinkMillis) {
    if (clients < 0 || clients > 1000 || !(thinkMillis >= 0.001 && thinkMillis <= 1e6)) {
      throw new IllegalArgumentException(
          "a simulation has 0 to 1000 clients that think 0.001 to 1000000 ms, not " + clients
              + " that think " + thinkMillis + " ms");
    }
    return with(o -> {
      o.clients = clients;
      o.thinkNanos = (long) (thinkMillis * EventSimulator.MILLI);
    });
  }

  /** Replicates another application than the simulator's own key-value machine. */
  Simulation application(Application application) {
    return with(o -> o.application = commandBytes -> application);
  }

  /**
   * Composes every node from changed parts, for example to break a rule on purpose. Replaces an
   * earlier alteration.
   */
  public Simulation sabotage(Alteration alteration) {
    return with(o -> {
      o.processes = variant -> SimulatedReplica.factory(variant, alteration);
      o.alteration = alteration;
      o.operator |= alteration instanceof WithOperator;
      if (alteration instanceof DiskParts parts) {
        o.onDisk = Optional.of(parts);
      }
    });
  }

  /**
   * Whether the state machine also has files, the nodes keep log files, and a consumer follows the
   * log. It has no effect on {@code abd}.
   */
  public Simulation stateOnDisk(boolean onDisk) {
    return with(o -> o.onDisk = Optional.of(o.onDisk.orElse(DiskParts.SOUND)).filter(p -> onDisk));
  }

  /**
   * Executes a script instead of changes drawn from the seed, with seven nodes.
   *
   * @param restarts whether crashed nodes are started again before the faults end
   */
  Simulation script(RunScript script, boolean restarts) {
    return with(o -> {
      o.reconfigure = true;
      o.script = script;
      o.restarts = restarts;
    });
  }

  /** The members of era 0 in a run with a script; the processes are n1, n2, … */
  Simulation firstMembers(List<Seat> seats) {
    return nodes((int) seats.stream().filter(Seat::isProcess).count())
        .with(o -> o.firstMembers = List.copyOf(seats));
  }

  /** The least number of nodes of a run with a script. */
  Simulation candidates(int candidates) {
    return with(o -> o.candidates = candidates);
  }

  /** The size of this run and its possible faults. */
  public Scenario scenario() {
    return new Scenario(
        options.nodes, options.seconds, options.faults, Optional.ofNullable(options.onlyFaults),
        options.clients, (double) options.thinkNanos / EventSimulator.MILLI);
  }

  /** The same run with another size or other faults. */
  public Simulation scenario(Scenario other) {
    Simulation sized = nodes(other.nodes()).seconds(other.seconds()).faults(other.faults())
        .load(other.clients(), other.thinkMillis());
    return other.onlyFaults().map(sized::onlyFaults).orElse(sized);
  }

  /**
   * Adds an observer, which is called after the oracles; it must not be shared with another run.
   */
  public Simulation observe(Observer observer) {
    List<Observer> more = new ArrayList<>(options.observers);
    more.add(observer);
    return with(o -> o.observers = List.copyOf(more));
  }

  /** Passes all events to {@code sink}, on the running thread. */
  public Simulation trace(Consumer<TraceEvent> sink) {
    return with(o -> o.trace = sink);
  }

  /**
   * Runs to the end or to the first violation, on the calling thread.
   *
   * @throws IllegalArgumentException if the variant does not fit the number of nodes
   */
  public SimulationReport run() {
    if (options.firstMembers.isEmpty()) {
      ClusterSizes.require(options.variant, options.nodes);
    }
    Optional<HostOptions> hosts =
        options.hosts.map(given -> options.nodes == 0 ? given : given.withHosts(options.nodes));
    if (hosts.isPresent() && !options.messages.isEmpty()) {
      throw new IllegalArgumentException("single messages can be changed only between nodes");
    }
    try {
      return new SimulationRun(subject(hosts)).run();
    } catch (RuntimeException | Error e) {
      throw new IllegalStateException("the simulator itself failed with variant "
          + options.variant.name() + ", seed " + options.seed + ": " + e.getMessage(), e);
    }
  }

  private Subject subject(Optional<HostOptions> hosts) {
    if (hosts.isPresent()) {
      return HostCluster.of(options, hosts.get());
    }
    return VariantTraits.of(options.variant).sharesMemory()
        ? RegisterCluster.of(options) : new NodeCluster(options);
  }
}
