package io.synod.server.command;

import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.NodeStarter;
import io.synod.security.PlainText;
import io.synod.server.ServerSettings;
import io.synod.typed.rocksdb.RocksStore;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code synod server}: runs one node or host until SIGTERM, or until it fails. */
@Command(name = "server", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Runs one node with a key-value service for Redis clients and an admin port.",
      "With synod.kv.shards it is a host with many groups, for Redis Cluster clients.",
      "Prints a line that begins with 'ready' when all ports listen. SIGTERM stops it cleanly."},
    footer = {"", "Example: synod server --config examples/cluster/n1.properties"
      + " -D synod.resp.listen=127.0.0.1:6379"})
public final class ServerCommand implements Callable<Integer> {
  @Option(names = "--config", required = true, paramLabel = "FILE",
      description = "the node's configuration file (.properties, .yaml, .yml or .json)")
  private Path config;

  @Option(names = "-D", paramLabel = "key=value",
      description = "overrides a key of the file; may be repeated")
  private Map<String, String> overrides = new LinkedHashMap<>();

  /**
   * Reads the usual arguments without picocli, whose classes cannot be in the archive of a JVM 17:
   * loading them takes a fifth of a start.
   *
   * @return nothing if the arguments are others, for which picocli has the help and the errors
   */
  public static Optional<ServerCommand> of(String... arguments) {
    ServerCommand command = new ServerCommand();
    for (int i = 1; i + 1 < arguments.length; i += 2) {
      String value = arguments[i + 1];
      int equals = value.indexOf('=');
      if (arguments[i].equals("--config") && command.config == null) {
        command.config = Path.of(value);
      } else if (arguments[i].equals("-D") && equals > 0) {
        command.overrides.put(value.substring(0, equals), value.substring(equals + 1));
      } else {
        return Optional.empty();
      }
    }
    boolean complete = arguments.length % 2 == 1 && arguments[0].equals("server");
    return Optional.of(command).filter(read -> complete && read.config != null);
  }

  @Override
  public Integer call() throws InterruptedException {
    meanwhile(NodeStarter::warmUp);
    NodeConfig resolved = ConfigurationLoader.required(config, overrides);
    if (ServerSettings.isOnDisk(resolved.settings())
        && ServerSettings.isHost(resolved.settings())) {
      // A node ends if its state cannot be opened, but a host would run on without shards.
      RocksStore.whyUnusable(resolved.data()).ifPresent(why -> {
        throw CommandFailedException.failed(why);
      });
    } else if (ServerSettings.isOnDisk(resolved.settings())) {
      meanwhile(RocksStore::warmUp);
    }
    AtomicBoolean signalled = new AtomicBoolean();
    try (RunningServer server = start(resolved)) {
      Thread hook = new Thread(() -> {
        signalled.set(true);
        server.close();
        Runtime.getRuntime().halt(ExitCodes.DONE); // otherwise the signal determines the exit code
      }, "synod-stop");
      Runtime.getRuntime().addShutdownHook(hook);
      System.out.println(server.readyLine());
      int code = waitFor(server);
      if (signalled.get()) {
        hook.join();
      }
      Runtime.getRuntime().removeShutdownHook(hook);
      return code;
    }
  }

  /** The start itself uses one processor. */
  private static void meanwhile(Runnable work) {
    Thread thread = new Thread(work, "synod-warm-up");
    thread.setDaemon(true);
    thread.start();
  }

  private RunningServer start(NodeConfig resolved) {
    if (resolved.variant().keepsRegisters()) {
      throw CommandFailedException.usage("synod.variant = abd has only a Java API, and no server:"
          + " choose another variant, or see docs/variants.md#abd");
    }
    try {
      return ServerSettings.isHost(resolved.settings())
          ? RunningServer.startHost(config, overrides) : RunningServer.start(resolved);
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    } catch (TransportException e) {
      // No wrong configuration: the port may be free, or the address exist, at the next start.
      throw CommandFailedException.failed(
          RuntimeSettings.LISTEN.key() + ": " + IoErrors.reason(e), e);
    } catch (StorageException e) {
      throw CommandFailedException.failed(e.getMessage(), e);
    }
  }

  private static int waitFor(RunningServer server) throws InterruptedException {
    try {
      server.stopped().get();
      return ExitCodes.DONE;
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      System.err.println(PlainText.line("synod: " + cause.getMessage()));
      return ExitCodes.FAILED;
    }
  }
}
