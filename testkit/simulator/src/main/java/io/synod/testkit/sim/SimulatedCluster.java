package io.synod.testkit.sim;

import io.synod.api.replication.StateMachine;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Tests a state machine on simulated clusters.
 *
 * @param <M> the type of the state machine
 * @deprecated Use {@link io.synod.testkit.simulator.SimulatedCluster}, which explains the methods.
 */
@Deprecated
public final class SimulatedCluster<M extends StateMachine> {
  private final io.synod.testkit.simulator.SimulatedCluster<M> cluster;

  private SimulatedCluster(Supplier<M> machine) {
    cluster = io.synod.testkit.simulator.SimulatedCluster.of(machine);
  }

  public static <M extends StateMachine> SimulatedCluster<M> of(Supplier<M> machine) {
    return new SimulatedCluster<>(machine);
  }

  public SimulatedCluster<M> commands(Function<RandomGenerator, byte[]> commands) {
    cluster.commands(commands);
    return this;
  }

  public SimulatedCluster<M> queries(Function<RandomGenerator, byte[]> queries) {
    cluster.queries(queries);
    return this;
  }

  public SimulatedCluster<M> model(Supplier<? extends StateMachine> model) {
    cluster.model(model);
    return this;
  }

  public SimulatedCluster<M> state(Function<? super M, byte[]> state) {
    cluster.state(state);
    return this;
  }

  public SimulatedCluster<M> variant(String variant) {
    cluster.variant(variant);
    return this;
  }

  public SimulatedCluster<M> seeds(long first, long last) {
    cluster.seeds(first, last);
    return this;
  }

  public SimulatedCluster<M> nodes(int nodes) {
    cluster.nodes(nodes);
    return this;
  }

  public SimulatedCluster<M> seconds(double seconds) {
    cluster.seconds(seconds);
    return this;
  }

  public SimulatedCluster<M> faults(Set<FaultKind> faults) {
    cluster.faults(faults.stream().map(FaultKind::current).collect(Collectors.toSet()));
    return this;
  }

  public SimulatedCluster<M> load(int clients, double thinkMillis) {
    cluster.load(clients, thinkMillis);
    return this;
  }

  public SimulationReport run(long seed) {
    return SimulationReport.of(cluster.run(seed));
  }

  public void check() {
    cluster.check();
  }
}
