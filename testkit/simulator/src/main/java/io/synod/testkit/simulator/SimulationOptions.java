package io.synod.testkit.simulator;

import io.synod.api.membership.Seat;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import io.synod.testkit.oracle.Aspect;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.host.HostOptions;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.machine.KeyValueHistory;
import io.synod.testkit.simulator.node.DiskParts;
import io.synod.testkit.simulator.node.SimulatedReplica;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.trace.TraceEvent;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * All settings of a run with their defaults. Only {@link #with} changes them, on a new copy. A new
 * option needs one field here and one method in {@link Simulation}.
 */
public final class SimulationOptions implements Cloneable {
  final Variant variant;
  Function<Variant, NodeProcess.Factory> processes = SimulatedReplica::factory;
  Supplier<MessageCodec> codec = KryoCodec::new;
  long seed = 1;
  int nodes;
  double seconds = 10;
  Set<FaultKind> faults = EnumSet.allOf(FaultKind.class);
  boolean reconfigure;
  boolean goals;
  boolean operator;
  Set<Aspect> checked = EnumSet.allOf(Aspect.class);
  /** Whether changes also move the cluster to and from a master. */
  boolean changesVariant;
  Optional<DiskParts> onDisk = Optional.empty();
  Alteration alteration = Alteration.NONE;
  /** The least number of nodes if members change: members, and nodes that may become members. */
  int candidates = 7;
  /** Empty for the usual members of the variant. */
  List<Seat> firstMembers = List.of();
  int clients = 3;
  long thinkNanos = 20 * EventSimulator.MILLI;
  List<Observer> observers = List.of();
  IntFunction<Application> application = KeyValueHistory::application;
  Set<String> onlyFaults;
  Map<Long, MessageChange> messages = Map.of();
  Consumer<TraceEvent> trace;
  RunScript script;
  Optional<Supplier<SimulatedProgram>> program = Optional.empty();
  /** Whether a consumer follows the log; if empty, one does with the state on disk. */
  Optional<Boolean> consumer = Optional.empty();
  boolean restarts = true;
  Optional<HostOptions> hosts = Optional.empty();

  SimulationOptions(Variant variant) {
    this.variant = variant;
  }

  /** Whether the fault with that name is allowed. */
  public boolean injects(String name) {
    return onlyFaults == null || onlyFaults.contains(name);
  }

  /** A changed copy. */
  SimulationOptions with(Consumer<SimulationOptions> change) {
    try {
      SimulationOptions copy = (SimulationOptions) clone();
      change.accept(copy);
      return copy;
    } catch (CloneNotSupportedException e) {
      throw new AssertionError("it is cloneable", e);
    }
  }

  public Variant variant() {
    return variant;
  }

  public Function<Variant, NodeProcess.Factory> processes() {
    return processes;
  }

  public Supplier<MessageCodec> codec() {
    return codec;
  }

  public long seed() {
    return seed;
  }

  public int nodes() {
    return nodes;
  }

  public double seconds() {
    return seconds;
  }

  public Set<FaultKind> faults() {
    return faults;
  }

  public SimulationOptions withSeed(long other) {
    return with(copy -> copy.seed = other);
  }

  public Set<Aspect> checked() {
    return checked;
  }

  public boolean operator() {
    return operator;
  }

  public boolean goals() {
    return goals;
  }

  public boolean reconfigure() {
    return reconfigure;
  }

  public boolean changesVariant() {
    return changesVariant;
  }

  public Optional<DiskParts> onDisk() {
    return onDisk;
  }

  public Alteration alteration() {
    return alteration;
  }

  public List<Seat> firstMembers() {
    return firstMembers;
  }

  public int candidates() {
    return candidates;
  }

  public int clients() {
    return clients;
  }

  public long thinkNanos() {
    return thinkNanos;
  }

  public List<Observer> observers() {
    return observers;
  }

  public IntFunction<Application> application() {
    return application;
  }

  public Map<Long, MessageChange> messages() {
    return messages;
  }

  public Consumer<TraceEvent> trace() {
    return trace;
  }

  public Optional<SimulatedProgram> newProgram() {
    return program.map(Supplier::get);
  }

  public boolean hasConsumer() {
    return consumer.orElse(onDisk.isPresent());
  }

  public RunScript script() {
    return script;
  }

  public boolean restarts() {
    return restarts;
  }
}
