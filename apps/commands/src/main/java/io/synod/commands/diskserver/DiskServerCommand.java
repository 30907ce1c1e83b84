package io.synod.commands.diskserver;

import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.security.Keys;
import io.synod.security.SecuritySettings;
import io.synod.storage.disk.DiskServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod disk-server}: serves disks until SIGTERM. */
@Command(name = "disk-server", sortOptions = false, mixinStandardHelpOptions = true,
    description = {"Serves directories as passive acceptors, for processes that share no file"
        + " system.",
      "The address of such a member is disk://host:port/name.",
      "Prints a line that begins with 'ready' when it listens. SIGTERM stops it cleanly."},
    footer = {"", "Example: synod disk-server --listen 0.0.0.0:7401 --data /mnt/disk1"
      + " --keys keys/disk1"})
public final class DiskServerCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Option(names = "--listen", required = true, paramLabel = "HOST:PORT",
      description = "address to listen on; port 0 chooses a free port")
  private String listen;

  @Option(names = "--data", required = true, paramLabel = "DIR",
      description = "an existing directory; each disk gets a subdirectory with its name")
  private Path data;

  @Option(names = "--keys", paramLabel = "DIR",
      description = "directory of the certificate of this server, from 'synod keys node'")
  private Path keys;

  @Option(names = "--security", paramLabel = "required|mixed|none", defaultValue = "required",
      description = "none: listens without a certificate also on addresses that other machines can"
          + " reach; mixed: with --keys, also serves nodes without TLS, during a change")
  private String security;

  @Override
  public Integer call() throws InterruptedException {
    try (DiskServer server = start()) {
      CountDownLatch stopped = new CountDownLatch(1);
      Thread hook = new Thread(() -> {
        server.close();
        stopped.countDown();
        Runtime.getRuntime().halt(ExitCodes.DONE); // otherwise the signal determines the exit code
      }, "synod-stop");
      Runtime.getRuntime().addShutdownHook(hook);
      String host = PeerAddress.parse(listen).host();
      spec.commandLine().getOut().println("ready: disks of " + data + " at disk://"
          + new PeerAddress(host, server.port()) + "/NAME");
      spec.commandLine().getOut().flush();
      stopped.await();
      return ExitCodes.DONE;
    }
  }

  private DiskServer start() {
    try {
      PeerAddress address = PeerAddress.parse(listen);
      if (keys == null && !security.equals("none")
          && !SecuritySettings.isLoopback(address.host())) {
        throw CommandFailedException.usage("other machines can reach " + listen + ": give a"
            + " certificate with --keys, or --security none to let everybody in who reaches the"
            + " port");
      }
      if (keys != null && security.equals("mixed")) {
        spec.commandLine().getErr().println("synod: warning: --security mixed: everybody who"
            + " reaches the port can use the disks without TLS; end the change soon");
        spec.commandLine().getErr().flush();
        return DiskServer.startMixed(data, address, followedKeys());
      }
      return DiskServer.start(
          data, address, keys == null ? Optional.empty() : Optional.of(followedKeys()));
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage("--listen: " + e.getMessage(), e);
    } catch (IOException e) {
      throw CommandFailedException.failed(IoErrors.withFile(e), e);
    }
  }

  /** New connections are rare, so without this the log would not show the coming end. */
  private Keys followedKeys() throws IOException {
    Keys own = Keys.open(keys);
    own.follow();
    return own;
  }
}
