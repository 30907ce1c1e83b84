package io.synod.tools.torture.machine;

import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.node.Node;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.Synod;
import io.synod.runtime.config.NodeConfig;
import io.synod.server.ServerSettings;
import io.synod.testkit.simulator.TestedMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** A server process with a user's state machine and an admin port. */
public final class MachineServer {
  private MachineServer() {}

  /** Takes the configuration file and the name of the {@code TestedMachine}. */
  public static void main(String[] args) throws Exception {
    Path file = Path.of(args[0]);
    NodeConfig config = ConfigurationLoader.required(file, Map.of());
    Path trace = Files.createTempFile(file.getParent(), config.node() + "-", MachineTrace.SUFFIX);
    ServerMetrics metrics = new ServerMetrics();
    Node node = Synod.node().configuration(config)
        .stateMachine(MachineTrace.of(load(args[1]).create(), trace))
        .observer(metrics.observer()).start();
    new AdminServer(node, metrics, config.settings())
        .start(PeerAddress.parse(config.get(ServerSettings.ADMIN_LISTEN)));
    System.out.println("ready node=" + config.node());
    try {
      node.stopped().toCompletableFuture().get();
    } catch (ExecutionException e) {
      System.err.println("synod: " + e.getCause().getMessage());
      System.exit(1);
    }
  }

  /** Creates the class of this name. */
  public static TestedMachine load(String name) {
    try {
      return (TestedMachine) Class.forName(name).getConstructor().newInstance();
    } catch (ReflectiveOperationException | ClassCastException e) {
      throw CommandFailedException.usage("--machine " + name + ": expected a public class on the"
          + " class path that implements " + TestedMachine.class.getName()
          + " and has a public constructor without parameters (" + e + ")", e);
    }
  }
}
