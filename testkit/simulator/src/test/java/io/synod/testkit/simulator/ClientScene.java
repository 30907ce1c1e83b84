package io.synod.testkit.simulator;

import io.synod.api.replication.StateMachine;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.machine.SnapshotBytes;
import io.synod.testkit.simulator.program.Network;
import io.synod.testkit.simulator.run.ProgramRun;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets typed clients act once, without faults, when the cluster has settled. */
final class ClientScene implements SimulatedProgram {

  static final int BEGIN_SECONDS = 4;

  private final Application application;
  private final Consumer<Network> clients;
  /** Null before {@link #start}. */
  private Network network;

  /** The usual clients of the simulator send {@code background}. */
  ClientScene(Supplier<StateMachine> machines, byte[] background, Consumer<Network> clients) {
    this.application = new Application(
        machines, machines, random -> background, null, SnapshotBytes::ofTyped, null, true, 1);
    this.clients = clients;
  }

  @Override
  public Application application() {
    return application;
  }

  @Override
  public Application release(String group, NodeRun run) {
    return application;
  }

  @Override
  public void start(ProgramRun run) {
    network = new Network(run);
    network.heal();
    network.after(BEGIN_SECONDS * EventSimulator.SECOND, () -> clients.accept(network));
  }

  @Override
  public void finish() {
    network.close();
  }

  @Override
  public Optional<String> waiting() {
    return Optional.empty();
  }
}
